package io.quiesce.vxvm;

/** The ways in which a {@link Holder} keeps a volume open. */
public enum HolderKind {
    /** A program that has opened the volume's device or a file on its file system. */
    PROCESS,
    MOUNT,
    NFS_EXPORT,
    CHECKPOINT,
    SWAP,
    LOOP,
    /** The volume is open, but no holder was found: the opener is in the kernel. Waiting does not help. */
    UNKNOWN;

    /** Returns the name shown to the operator. */
    public String word() {
        return switch (this) {
            case PROCESS -> "process";
            case MOUNT -> "mount";
            case NFS_EXPORT -> "NFS export";
            case CHECKPOINT -> "checkpoint";
            case SWAP -> "swap";
            case LOOP -> "loop device";
            case UNKNOWN -> "kernel opener unknown";
        };
    }
}
