package io.quiesce.runbooks;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.impl.pvm.process.ActivityImpl;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes which built-in question a user task asks. An editor may give the task any id, so the form identifies the
 * question, or else the choices do. A question is named by the id that its task had in the first release, because
 * records and programs use that id.
 */
final class AskedQuestion {

    static final String APPROVE_PLAN = "Task_ApprovePlan";
    static final String CONFIRM_FORCE = "Task_ConfirmForce";
    static final String RESOLVE_FAILURE = "Task_ResolveFailure";

    private static final String QUESTION = "quiesceQuestion";
    private static final String CHOICES = "quiesceChoices";
    private static final String RESOLVE_SERVICES = "Task_ResolveServices";
    private static final String REVIEW_DIFFERENCES = "Task_ReviewDifferences";
    private static final String DECIDE_RABBITMQ = "Task_DecideRabbitMq";

    private static final Map<String, String> BY_FORM = Map.of(
            "approve-plan", APPROVE_PLAN,
            "approve-leave", APPROVE_PLAN,
            "approve-restart", APPROVE_PLAN,
            "confirm-force", CONFIRM_FORCE,
            "resolve-failure", RESOLVE_FAILURE,
            "resolve-or-abandon", RESOLVE_FAILURE,
            "resolve-services", RESOLVE_SERVICES,
            "resolve-services-and-volumes", RESOLVE_SERVICES,
            "review-differences", REVIEW_DIFFERENCES,
            "decide-rabbitmq", DECIDE_RABBITMQ);

    private static final Map<Set<String>, String> BY_CHOICES = Map.of(
            Set.of("approve", "reject"), APPROVE_PLAN,
            Set.of("confirm", "refuse"), CONFIRM_FORCE,
            Set.of("retry", "skip", "abandon"), RESOLVE_FAILURE,
            Set.of("retry", "abandon"), RESOLVE_FAILURE,
            Set.of("retry", "accept", "abandon"), RESOLVE_SERVICES,
            Set.of("retry", "restart-volumes", "accept", "abandon"), RESOLVE_SERVICES,
            Set.of("retry", "accept"), REVIEW_DIFFERENCES,
            Set.of("retry", "force_boot", "skip", "abandon"), DECIDE_RABBITMQ);

    private AskedQuestion() {}

    /**
     * Returns the id of the built-in question, or the task's own id for an editor's own question.
     *
     * @param form the id of the task's form; null if it has none
     */
    static String of(String task, @Nullable String form, List<String> choices) {
        if (BY_FORM.containsValue(task)) {
            return task;
        }
        String byForm = BY_FORM.get(String.valueOf(form));
        return byForm == null ? BY_CHOICES.getOrDefault(new TreeSet<>(choices), task) : byForm;
    }

    /** Stores the question and the choices as properties of the parsed activity. */
    static void keep(ActivityImpl activity, @Nullable String form, Choices choices) {
        activity.setProperty(QUESTION, of(activity.getId(), form, choices.allowed()));
        activity.setProperty(CHOICES, choices);
    }

    /** Returns the choices of an open task; empty if its diagram names none. */
    static Optional<Choices> choices(TaskEntity task) {
        return property(task, CHOICES).map(Choices.class::cast);
    }

    /** The question of an open task. */
    static String of(TaskEntity task) {
        return property(task, QUESTION).map(Object::toString).orElse(Objects.toString(task.getTaskDefinitionKey(), ""));
    }

    private static Optional<Object> property(TaskEntity task, String name) {
        return Optional.ofNullable(task.getTaskDefinitionKey())
                .map(id -> task.getProcessDefinition().findActivity(id))
                .map(activity -> activity.getProperty(name));
    }
}
