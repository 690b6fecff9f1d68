package io.quiesce.run.step;

/** What a variable that a step sets means to the shared code, which knows no stack's variables by name. */
public enum VariableRole {
    /**
     * The variable becomes true when a question that is open alongside the step no longer needs an answer. This applies
     * to user tasks that declare neither their question nor {@code closedBy}, as in earlier releases.
     */
    CLOSES_QUESTION,

    /**
     * True while the step asks for another round of a loop. The step stops asking or fails in the end, so the
     * deployment rules demand no timeout of such a loop.
     */
    REQUESTS_ROUND,

    /** What a form shows of the step's result. The record of a decision keeps it whole if the form mentions it. */
    EVIDENCE,

    /** Why the run ended without its work done; empty otherwise. The run's headline shows it. */
    END_REASON
}
