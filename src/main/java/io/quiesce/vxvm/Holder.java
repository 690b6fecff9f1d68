package io.quiesce.vxvm;

/**
 * A process, mount or other user that keeps a shared volume open on a node.
 *
 * @param name identifies the holder for the operator: {@code pid 4242 (oracle, user oracle)}, a mount point, an
 *     exported path, a checkpoint or a device. For {@link Kind#UNKNOWN}, a note that no holder was found.
 */
public record Holder(Kind kind, String name) {

    static Holder of(ClusterMount mount) {
        return mount.isCheckpoint()
                ? new Holder(Kind.CHECKPOINT, mount.checkpoint() + " at " + mount.point())
                : new Holder(Kind.MOUNT, mount.point());
    }

    String description() {
        return kind == Kind.UNKNOWN ? kind.word() : kind.word() + " " + name;
    }

    public enum Kind {
        /** A program that has files on the volume's file system open, or the device itself. */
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
}
