package io.quiesce.runbooks.questions;

import io.quiesce.record.transcript.decisions.LegacyDecisions;
import io.quiesce.record.transcript.decisions.Question;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * A user task that declares no question, as in the diagrams of earlier releases and in users' copies of them. Its id
 * identifies the question, or else its form, or else its choices.
 *
 * @param form the id of the task's form; empty if it has none
 */
record UndeclaredQuestion(String task, String form, Set<String> choices) {

    private static final Map<String, Question> BY_FORM = Map.of(
            "approve-plan", Question.APPROVE_PLAN,
            "approve-leave", Question.APPROVE_PLAN,
            "approve-restart", Question.APPROVE_PLAN,
            "confirm-force", Question.CONFIRM_FORCE,
            "resolve-failure", Question.RESOLVE_FAILURE,
            "resolve-or-abandon", Question.RESOLVE_FAILURE,
            "resolve-services", Question.RESOLVE_SERVICES,
            "resolve-services-and-volumes", Question.RESOLVE_SERVICES,
            "review-differences", Question.REVIEW_DIFFERENCES,
            "decide-rabbitmq", Question.DECIDE_RABBITMQ);

    private static final Map<Set<String>, Question> BY_CHOICES = Map.of(
            Set.of("retry", "skip", "abandon"), Question.RESOLVE_FAILURE,
            Set.of("retry", "abandon"), Question.RESOLVE_FAILURE,
            Set.of("retry", "accept", "abandon"), Question.RESOLVE_SERVICES,
            Set.of("retry", "restart-volumes", "accept", "abandon"), Question.RESOLVE_SERVICES,
            Set.of("retry", "accept"), Question.REVIEW_DIFFERENCES,
            Set.of("retry", "force_boot", "skip", "abandon"), Question.DECIDE_RABBITMQ);

    /**
     * A custom question could have the same choices as these. So they are recognized only if the diagram also contains
     * the step whose result they show.
     */
    private static final Map<Question, String> STEP_BEHIND =
            Map.of(Question.RESOLVE_SERVICES, "lookAtServices", Question.REVIEW_DIFFERENCES, "compareWithBefore");

    /**
     * @param isReleasedDiagram whether no task of the diagram declares its question
     * @param hasStep whether the diagram has a step with this bean
     */
    Question guess(boolean isReleasedDiagram, Predicate<String> hasStep) {
        if (choices.contains(SecondPerson.CONFIRM)) {
            // the deployment rules take it for a confirmation, so it must need a second person
            return Question.CONFIRM_FORCE;
        }
        Question named = form.startsWith("decide-long-") ? Question.LONG_WAIT : LegacyDecisions.question(task);
        named = Question.withId(task).orElse(BY_FORM.getOrDefault(form, named));
        if (named != Question.CUSTOM) {
            return named;
        }
        if (choices.equals(Set.of("approve", "reject"))) {
            return Question.APPROVE_PLAN;
        }
        Question guessed = BY_CHOICES.getOrDefault(choices, Question.CUSTOM);
        String step = STEP_BEHIND.get(guessed);
        return isReleasedDiagram && (step == null || hasStep.test(step)) ? guessed : Question.CUSTOM;
    }
}
