package io.quiesce.stacks.vxvm.volumes;

/** The kind of log that shortens a volume's resynchronisation. */
public enum VolumeLog {
    /** Dirty region logging: only the regions that were being written are resynchronised. */
    DRL,
    /** A data change object: FastResync, and DRL where it is on. */
    FAST_RESYNC,
    /** No log: the whole volume is read and written. */
    NONE
}
