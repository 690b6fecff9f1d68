package io.quiesce.stacks.vxvm.volumes;

/**
 * A process, mount or other user that keeps a shared volume open on a node.
 *
 * @param name identifies the holder for the operator: {@code pid 4242 (oracle, user oracle)}, a mount point, an
 *     exported path, a checkpoint or a device. For {@link HolderKind#UNKNOWN}, a note that no holder was found.
 */
public record Holder(HolderKind kind, String name) {

    /** Ends the name of a process whose files only the driver of Oracle Disk Manager knows. */
    static final String BY_ODM = " by Oracle Disk Manager";

    public static Holder of(ClusterMount mount) {
        return mount.isCheckpoint()
                ? new Holder(HolderKind.CHECKPOINT, mount.checkpoint() + " at " + mount.point())
                : new Holder(HolderKind.MOUNT, mount.point());
    }

    /** Whether this is a process, as {@link OpenFiles} names it, whose program's name begins with these letters. */
    public boolean isProgramNamed(String start) {
        return kind == HolderKind.PROCESS && name.startsWith(start, name.indexOf('(') + 1);
    }

    /** Whether this is a mounted file system or checkpoint of the volume itself. */
    public boolean isMount() {
        return kind == HolderKind.MOUNT || kind == HolderKind.CHECKPOINT;
    }

    public boolean usesOracleDiskManager() {
        return kind == HolderKind.PROCESS && name.endsWith(BY_ODM);
    }

    /** Whether both are processes of the same user. */
    public boolean hasUserOf(Holder other) {
        return kind == HolderKind.PROCESS && other.kind == kind && user().equals(other.user());
    }

    private String user() {
        return name.replaceFirst(".*, user ", "").replaceFirst("\\).*", "");
    }

    public String description() {
        return kind == HolderKind.UNKNOWN ? kind.label() : kind.label() + " " + name;
    }
}
