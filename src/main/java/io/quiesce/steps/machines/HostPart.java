package io.quiesce.steps.machines;

/** Whether a shutdown during a power failure still depends on a host. */
public enum HostPart {
    /** No approved run works on its cluster now. */
    NONE,
    /** It has been told to shut down, and the run is waiting for that. */
    AWAITED,
    /**
     * Its data is not safe yet. The run goes on without it only if its BMC proves that waiting cannot save that data.
     */
    UNFLUSHED,
    /** The run can go on without it. */
    DISPENSABLE,
    /** Quiesce has left it out. */
    LEFT_OUT,
    /** Like {@link #LEFT_OUT}, and the site can repeat the turn of its cluster without delaying other clusters. */
    LEFT_BEHIND;

    public boolean isWorkedOn() {
        return this == AWAITED || this == UNFLUSHED || this == DISPENSABLE;
    }

    public boolean isLeftOut() {
        return this == LEFT_OUT || this == LEFT_BEHIND;
    }
}
