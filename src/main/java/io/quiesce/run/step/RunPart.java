package io.quiesce.run.step;

/** A part of a run that some nodes may be exempt from. See {@link Participants}. */
public enum RunPart {
    /** The commands, checks, waits and scripts of a diagram. */
    COMMANDS,
    POWER_ON,
    APPLICATION_START,
    APPLICATION_STOP,
    /** The patch and the reboot. */
    REBOOT,
    /** The shared steps that shut hosts down. */
    SHUTDOWN,
    GUEST_STOP,
    /** An exempt node is still asked to flush, but its silence is no failure. */
    FLUSH,
    /** What must be proved before any node goes off: stopped guests, flushed volumes, and the order of the nodes. */
    POWER_OFF_CHECKS,
    /** A stack's own power-off in a shutdown of the cluster. */
    POWER_OFF,
    /** A stack's own power-off of the one node that the run is about. */
    SINGLE_POWER_OFF,
    /** The wait for services that start only together. */
    CLUSTER_SERVICES
}
