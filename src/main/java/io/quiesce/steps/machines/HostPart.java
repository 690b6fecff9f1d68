package io.quiesce.steps.machines;

/** The part of a host in a shutdown on battery. */
public enum HostPart {
    /** No approved run works on its cluster now. */
    NONE,
    /** The run has to hear from it: it has just been told to go off. */
    AWAITED,
    /** Its data is not safe yet. The run goes on without it only if its BMC proves that waiting cannot save that data. */
    UNFLUSHED,
    /** The run can go on without it. */
    DISPENSABLE,
    /** Quiesce has left it out. */
    LEFT_OUT,
    /** Like {@link #LEFT_OUT}, and another turn of its cluster would hold up no other cluster of the site. */
    LEFT_BEHIND;

    public boolean isWorkedOn() {
        return this == AWAITED || this == UNFLUSHED || this == DISPENSABLE;
    }

    public boolean isLeftOut() {
        return this == LEFT_OUT || this == LEFT_BEHIND;
    }
}
