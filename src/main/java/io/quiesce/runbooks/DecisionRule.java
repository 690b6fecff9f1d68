package io.quiesce.runbooks;

import java.util.Optional;

/** Adds checks to one user task, beyond its choices, and applies the effects of an accepted answer. */
public interface DecisionRule {

    /** The question, by the id that its task had in the first release. In a diagram the task may have any id. */
    String task();

    /** Returns the id prefix of the runbooks that this rule applies to; empty for all runbooks. */
    default String runbooks() {
        return "";
    }

    default boolean isFor(String question, String runbook) {
        return task().equals(question) && runbook.startsWith(runbooks());
    }

    /** Returns why the choice is unavailable, as a short sentence shown with the question; empty if available. */
    default Optional<String> whyNot(String rootId, String choice) {
        return Optional.empty();
    }

    /** Returns why the choice needs an approver who did not start the run, as a sentence; otherwise empty. */
    default Optional<String> needsSecondPerson(String rootId, String choice) {
        return Optional.empty();
    }

    /**
     * Checks an answer, in the transaction in which it is given.
     *
     * @throws DecisionRefused if it does not count
     */
    void answered(String rootId, String choice, String person);
}
