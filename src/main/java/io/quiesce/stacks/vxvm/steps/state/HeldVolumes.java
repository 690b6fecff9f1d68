package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns the holders of a node's shared volumes into drain rows. */
public final class HeldVolumes {

    private static final int NAMED = 5;

    private HeldVolumes() {}

    /** Returns the holders that prevent unmounting. Omits mounts and checkpoints, which the run unmounts itself. */
    public static List<DrainRow> users(String node, VolumeUsage volumeUsage) {
        return rows(node, volumeUsage, false);
    }

    /** Everything that keeps a volume open, mounts too. */
    public static List<DrainRow> all(String node, VolumeUsage volumeUsage) {
        return rows(node, volumeUsage, true);
    }

    /** Like {@link #all}, for a node that stays. Each row names it, so that no consent covers another node's process. */
    static List<DrainRow> onPeer(String node, VolumeUsage volumeUsage) {
        return all(node, volumeUsage).stream().map(HeldVolumes::withNode).toList();
    }

    /** Returns the rows as a question shows them. If the run drains several nodes, each row names its own. */
    public static List<DrainRow> shown(boolean isWholeCluster, List<DrainRow> rows) {
        return isWholeCluster ? rows.stream().map(HeldVolumes::withNode).toList() : rows;
    }

    static DrainRow withNode(DrainRow row) {
        String suffix = " on " + row.node();
        return row.what().endsWith(suffix)
                ? row
                : DrainRow.ofUser(
                        row.what() + suffix, row.node(), row.state(), row.left(), Objects.requireNonNull(row.usedBy()));
    }

    /** Keeps what is in the way of taking the group offline. */
    static VolumeUsage ofGroup(VolumeUsage usage, ServiceGroup group) {
        return inTheWay(usage, group.mountPoints(), group::stopsVolume);
    }

    /** Keeps what is in the way of unmounting these file systems: their users, and the other mounts that rest on them. */
    static VolumeUsage ofMounts(VolumeUsage usage, Set<String> points) {
        return inTheWay(usage, points, any -> false);
    }

    /** A volume outlasts its bind mounts, so those who reach it through another mount are not in their way. */
    private static VolumeUsage inTheWay(VolumeUsage usage, Set<String> points, Predicate<String> isStopped) {
        Set<String> volumes = usage.volumesAt(points);
        Set<String> closing = usage.volumesAt(points.stream()
                .filter(point ->
                        usage.mountAt(point).filter(ClusterMount::isBind).isEmpty())
                .toList());
        Set<Holder> users = usage.usersOf(points);
        List<Holder> onTop = usage.mounts().stream()
                .filter(mount -> points.stream().anyMatch(point -> MountOrder.restsOn(mount, point)))
                .map(Holder::of)
                .toList();
        return usage.withoutMounts(points)
                .keeping((volume, holder) -> isStopped.test(volume)
                        || closing.contains(volume)
                        || (volumes.contains(volume) && users.contains(holder))
                        || onTop.contains(holder));
    }

    private static List<DrainRow> rows(String node, VolumeUsage volumeUsage, boolean withMounts) {
        List<DrainRow> rows = new ArrayList<>();
        new TreeMap<>(volumeUsage.holders()).forEach((volume, holders) -> {
            for (Holder holder : holders) {
                if (withMounts || !holder.isMount()) {
                    String kind = holder.kind().label();
                    String usedBy = holder.kind() == HolderKind.PROCESS ? "program" : kind;
                    rows.add(DrainRow.ofUser(holder.name(), node, volume, kind, usedBy));
                }
            }
        });
        return rows;
    }

    /** Lists the first five holders for a message, and counts the rest. */
    public static String summary(List<DrainRow> rows) {
        String first = rows.stream()
                .limit(NAMED)
                .map(row -> "%s: %s (%s)".formatted(row.state(), row.what(), row.left()))
                .collect(Collectors.joining("; "));
        return rows.size() <= NAMED ? first : first + "; and " + (rows.size() - NAMED) + " more";
    }
}
