package io.quiesce.runbooks.questions;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Question;
import java.util.Optional;

/** Adds checks to one user task, beyond its choices, and applies the effects of an accepted answer. */
public interface DecisionRule {

    /** The question, by its fixed id. In a diagram the task may have any id. */
    String task();

    /** Returns the id prefix of the runbooks that this rule applies to; empty for all runbooks. */
    default String runbooks() {
        return "";
    }

    default boolean isFor(Question question, String runbook) {
        return task().equals(question.idAt("")) && runbook.startsWith(runbooks());
    }

    /** Returns why the choice is unavailable, as a short sentence shown with the question; empty if available. */
    default Optional<String> whyNot(String runId, String choice) {
        return Optional.empty();
    }

    /** Returns why the choice needs an approver who did not start the run, as a sentence; otherwise empty. */
    default Optional<String> needsSecondPerson(String runId, String choice) {
        return Optional.empty();
    }

    /**
     * Checks an answer, in the transaction in which it is given.
     *
     * @throws RequestRefused if the answer is refused
     */
    default void answered(String runId, String choice, String person) {}

    /**
     * Checks that a choice is allowed for the step and the objects that it would apply to. Changes nothing, because
     * a question about a failure shows the refusal before anybody answers.
     *
     * @throws RequestRefused if it is not
     */
    default void check(String runId, String choice, DecisionScope scope) {}

    /**
     * Like {@link #check}, for a choice that no second person will confirm. Runs in the transaction of the answer.
     *
     * @throws RequestRefused if one person may not decide this
     */
    default void decidedAlone(String runId, String choice, DecisionScope scope) {}
}
