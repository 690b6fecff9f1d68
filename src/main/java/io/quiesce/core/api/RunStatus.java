package io.quiesce.core.api;

/** The status of a run. The constants are the values in JSON. */
public enum RunStatus {
    running,
    /** The run is waiting for a person's answer. */
    waiting,
    /** A step broke, and the run does not go on by itself. */
    stuck,
    /** The run has done its work. For a plan-only run: the plan could be approved. */
    done,
    /** The run is done, with warnings. For a plan-only run: the plan has warnings. */
    done_with_remarks,
    /** Rejected, aborted, abandoned or deleted. For a plan-only run: the plan is blocked, or could not be made. */
    not_done,
    /** The diagram does not say whether this end is good. */
    ended;

    public boolean isActive() {
        return this == running || this == waiting || this == stuck;
    }
}
