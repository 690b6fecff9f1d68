package io.quiesce.vxvm;

import io.quiesce.command.Unreadable;
import java.util.List;
import java.util.TreeSet;

/**
 * Merges the two listings of a disk group's volumes. Throws if the comparison shows that a listing was truncated,
 * because a missing volume could be an open one.
 */
final class GroupVolumes {

    private GroupVolumes() {}

    /**
     * @param records the output of {@code vxprint -lv}
     * @param table the output of {@code vxprint -ht}
     */
    static List<SharedVolume> read(String group, List<String> records, List<String> table) {
        List<SharedVolume> volumes = VolumeRecords.read(group, records);
        RecordTable listed = RecordTable.read(group, table);
        TreeSet<String> missing = new TreeSet<>(listed.volumes());
        volumes.forEach(volume -> missing.remove(volume.name()));
        if (!missing.isEmpty()) {
            throw new Unreadable("vxprint -g " + group + " -lv", String.join("\n", records), "volumes " + missing);
        }
        if (listed.volumes().isEmpty() && !volumes.isEmpty()) {
            throw new Unreadable(
                    "vxprint -g " + group + " -ht", String.join("\n", table), "a 'v' record for each volume");
        }
        return volumes.stream()
                .map(volume -> volume.log() == VolumeLog.NONE && listed.logged().contains(volume.name())
                        ? volume.withLog(VolumeLog.FAST_RESYNC)
                        : volume)
                .toList();
    }
}
