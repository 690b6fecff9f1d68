package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.steps.drain.DrainRow;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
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

    private static List<DrainRow> rows(String node, VolumeUsage volumeUsage, boolean withMounts) {
        List<DrainRow> rows = new ArrayList<>();
        new TreeMap<>(volumeUsage.holders()).forEach((volume, holders) -> {
            for (Holder holder : holders) {
                boolean isMount = holder.kind() == HolderKind.MOUNT || holder.kind() == HolderKind.CHECKPOINT;
                if (withMounts || !isMount) {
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
