package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLabel;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.ChangeReceipt;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.VeritasPath;
import java.time.Duration;
import java.util.List;

/**
 * Mounts and unmounts cluster file systems and moves their primaries. Starts each command once, never with force.
 *
 * <p>The commands throw {@link IllegalArgumentException} if the mount point is not an absolute path.
 */
@Sends(value = "fsclustadm setprimary", source = "Veritas InfoScale 7, fsclustadm(1M)")
@Sends(
        value = "vxumount, umount, mount -t vxfs -o cluster",
        source = "Veritas InfoScale 7, mount_vxfs(1M) and umount_vxfs(1M)")
@Sends(value = "mount --bind, mount -o remount,bind", source = "util-linux 2.38, mount(8)", seen = "2.38")
public final class Mounts {

    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Duration PROBE_DEADLINE = Duration.ofSeconds(15);

    private final CommandRunner runner;

    public Mounts(CommandRunner runner) {
        this.runner = runner;
    }

    /** Makes the target node the CFS primary of a mount point: {@code fsclustadm -v setprimary POINT}. */
    public Reading<ChangeReceipt> makePrimary(Target on, String point) {
        String line = primaryLine(point);
        return ChangeReceipt.send(
                runner,
                on,
                changeCommand("make-primary", point, line).describedAs("Make this node the primary of " + point));
    }

    /**
     * Whether a cluster file system is mounted on a node: only such a node can become its CFS primary.
     *
     * @throws io.quiesce.core.command.UnreadableOutputException if the mount table has a form that is not known
     */
    public Reading<Boolean> isMounted(Target on, String point) {
        return clusterPoints(on).map(points -> points.contains(point));
    }

    /** Like {@link #isMounted}, for all cluster file systems of the node. */
    public Reading<List<String>> clusterPoints(Target on) {
        return Reading.of(
                runner.runProbe(
                        on,
                        Command.readOnly("mounts", "cat " + MountTable.FILE, PROBE_DEADLINE)
                                .describedAs("List the mounts")),
                exited -> exited.ok()
                        ? new Reading.Read<>(MountTable.read(exited.out().lines()).rows().stream()
                                .filter(row -> row.isCluster())
                                .map(row -> row.point())
                                .toList())
                        : new Reading.NotRead<>(
                                "its mount table cannot be read: " + Reading.endingText(exited), exited));
    }

    /**
     * Unmounts a file system outside VCS: {@code umount POINT}, or {@code vxumount -o mntunlock=KEY POINT} if locked.
     *
     * @throws IllegalArgumentException if {@link #canUnmount} returns false
     */
    public static Command unmount(ClusterMount mount) {
        return changeCommand("unmount", mount.point(), unmountLine(mount)).describedAs("Unmount " + mount.point());
    }

    public static String primaryLine(String point) {
        return CommandLine.build("fsclustadm", "-v", "setprimary", VeritasNames.mountPoint(point));
    }

    public static String unmountLine(ClusterMount mount) {
        String point = VeritasNames.mountPoint(mount.point());
        return mount.lock()
                ? CommandLine.build("vxumount", "-o", "mntunlock=" + VeritasNames.lockKey(mount.lockKey()), point)
                : CommandLine.build("umount", point);
    }

    /**
     * Reverses {@link #unmount}, using the previous options: {@code mount -t vxfs -o OPTIONS DEVICE POINT}. A previous
     * lock is not restored. A bind mount is bound again, and gets its previous flags.
     */
    public static Command mount(ClusterMount mount) {
        String line = (mount.isBind() ? requireMounted(device(mount)) : "") + mountLine(mount);
        return changeCommand("mount", mount.point(), line).describedAs("Mount " + mount.point());
    }

    /**
     * Returns shell code that fails unless the device is mounted. A bind mount would otherwise expose the local
     * directory under the source's mount point.
     */
    private static String requireMounted(String device) {
        return "%s || { %s >&2; exit 1; }\n"
                .formatted(
                        CommandLine.build("grep", "-qF", " " + device + " ", MountTable.FILE),
                        CommandLine.build("echo", "The source of the bind mount, " + device + ", is not mounted."));
    }

    public static String mountLine(ClusterMount mount) {
        if (mount.isBind()) {
            return bindLine(mount);
        }
        String usual = mount.isCheckpoint() ? "cluster,ckpt=" + mount.checkpoint() : "cluster";
        String options = mount.options().isEmpty() ? usual : VeritasNames.mountOptions(mount.options());
        String point = VeritasNames.mountPoint(mount.point());
        return CommandLine.build("mount", "-t", "vxfs", "-o", options, device(mount), point);
    }

    /**
     * Before util-linux 2.27, flags need a second call. If that fails, the mount is removed again: a retry would
     * otherwise accept a writable mount in place of a read-only one.
     */
    private static String bindLine(ClusterMount mount) {
        String point = VeritasNames.mountPoint(mount.point());
        String bind = CommandLine.build("mount", "--bind", VeritasNames.mountPoint(mount.bindSource()), point);
        if (mount.options().isEmpty()) {
            return bind;
        }
        String remount =
                CommandLine.build("mount", "-o", "remount,bind," + VeritasNames.mountOptions(mount.options()), point);
        return "%s && { %s || { %s; false; }; }".formatted(bind, remount, unmountLine(mount));
    }

    private static String device(ClusterMount mount) {
        return VeritasNames.mountPoint(
                "/dev/vx/dsk/" + mount.volume() + (mount.isCheckpoint() ? ":" + mount.checkpoint() : ""));
    }

    /** Whether the mount is unlocked, or has a key that {@code vxumount} cannot mistake for further options. */
    public static boolean canUnmount(ClusterMount mount) {
        return !mount.lock() || VeritasNames.isLockKey(mount.lockKey());
    }

    private static Command changeCommand(String verb, String point, String line) {
        return Command.change(CommandLabel.build(verb, point), VeritasPath.prependTo(line), DEADLINE);
    }
}
