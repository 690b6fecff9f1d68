package io.quiesce.stacks.openvstorage.node;

/** Whether the directory of a vPool or an ALBA disk is a mount. */
public enum MountStatus {
    MOUNTED,
    NOT_MOUNTED,
    /** The FUSE process behind the mount is dead: the probe hung, or the transport endpoint is not connected. */
    STALE,
    /** The probe was unreadable; {@link NodeFacts#unreadable} says why. */
    UNKNOWN
}
