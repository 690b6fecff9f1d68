package io.quiesce.core.facts;

/** What a step of a plan does to its nodes. The constants are the values in JSON. */
public enum StepKind {
    /** Alters a host. */
    change,
    /** Waits for a condition. */
    wait,
    /** Verifies a condition, and stops the run if it does not hold. */
    check,
    /** Runs a read-only command. */
    read
}
