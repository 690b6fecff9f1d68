package io.quiesce.run.step;

/** What a variable that a step sets means to the shared code, which knows no stack's variables by name. */
public enum VariableRole {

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
