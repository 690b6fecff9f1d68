package io.quiesce.record.transcript;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The questions that a user task can declare in its extension property {@value #PROPERTY}. */
public enum Question {
    APPROVE_PLAN("Task_ApprovePlan"),
    CONFIRM_FORCE("Task_ConfirmForce"),
    RESOLVE_FAILURE("Task_ResolveFailure"),
    RESOLVE_SERVICES("Task_ResolveServices"),
    REVIEW_DIFFERENCES("Task_ReviewDifferences"),
    DECIDE_RABBITMQ("Task_DecideRabbitMq"),
    LONG_WAIT(""),
    /** An editor's own question. */
    CUSTOM("");

    public static final String PROPERTY = "questionType";

    private final String fixedId;

    Question(String fixedId) {
        this.fixedId = fixedId;
    }

    /** The name in diagrams and in the database, such as {@code approve-plan}. */
    public String value() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The id under which the record and the API list this question, when the given task asks it. */
    public String idAt(String taskId) {
        return fixedId.isEmpty() ? taskId : fixedId;
    }

    public static Optional<Question> named(String value) {
        return Stream.of(values())
                .filter(question -> question.value().equals(value))
                .findFirst();
    }

    /** Returns the question for which this task id is reserved. */
    public static Optional<Question> withId(String taskId) {
        return Stream.of(values())
                .filter(question -> !taskId.isEmpty() && question.fixedId.equals(taskId))
                .findFirst();
    }

    /** Returns the question of a task that declares none. A choice {@code confirm} always needs a second person. */
    public static Question byDefault(String taskId, Collection<String> choices) {
        if (choices.contains("confirm")) {
            return CONFIRM_FORCE;
        }
        return withId(taskId).orElse(Set.copyOf(choices).equals(Set.of("approve", "reject")) ? APPROVE_PLAN : CUSTOM);
    }

    /** Returns the question of a decision that was stored before V30, which has only the id of its task. */
    public static Question recordedAt(String taskId) {
        return withId(taskId).orElse(taskId.startsWith("Task_DecideLong") ? LONG_WAIT : CUSTOM);
    }

    /**
     * Returns why a task may not declare this question; empty if it may. The deployment rules know an approval and a
     * confirmation by their choices, so a declaration must agree with them: it could otherwise evade their checks.
     */
    public static Optional<String> refusal(String taskId, String declared, Collection<String> choices) {
        Optional<Question> named = named(declared);
        if (named.isEmpty()) {
            String known = Stream.of(values()).map(Question::value).collect(Collectors.joining(", "));
            return Optional.of("Its %s is '%s'; expected one of %s.".formatted(PROPERTY, declared, known));
        }
        Question question = named.get();
        return question.mismatch(CONFIRM_FORCE, "confirm", choices)
                .or(() -> question.mismatch(APPROVE_PLAN, "approve", choices))
                .or(() -> withId(taskId)
                        .filter(reserved -> reserved != question)
                        .map(reserved -> "the id %s is reserved for %s".formatted(taskId, reserved.value())))
                .map(why -> "Its %s is '%s', but %s.".formatted(PROPERTY, declared, why));
    }

    private Optional<String> mismatch(Question owner, String choice, Collection<String> choices) {
        if (choices.contains(choice) == (this == owner)) {
            return Optional.empty();
        }
        return Optional.of(
                this == owner
                        ? "it lacks the choice '%s'".formatted(choice)
                        : "the choice '%s' is reserved for %s".formatted(choice, owner.value()));
    }
}
