package io.quiesce.core.api;

/** How a run stands. The constants are the values in JSON. */
public enum RunStatus {
    running,
    /** For a person's answer. */
    waiting,
    /** A step broke, and the run does not go on by itself. */
    stuck,
    /** A plan-only run: the plan could be approved. */
    done,
    /** A plan-only run: the plan has warnings. */
    done_with_remarks,
    /** Rejected, aborted, abandoned or deleted. A plan-only run: the plan is blocked, or could not be made. */
    not_done,
    /** The diagram does not say whether this end is good. */
    ended;

    public boolean isActive() {
        return this == running || this == waiting || this == stuck;
    }
}
