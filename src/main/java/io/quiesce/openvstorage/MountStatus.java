package io.quiesce.openvstorage;

/** Whether a vPool's directory is a mount. */
public enum MountStatus {
    MOUNTED,
    NOT_MOUNTED,
    /** The FUSE process behind the mount is dead: the probe hung, or the transport endpoint is not connected. */
    STALE
}
