package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.RecordTable;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.PlexRecords;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import io.quiesce.stacks.vxvm.volumes.VolumeRecords;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The sections of the output of {@link Probes} that belong to one disk group. */
public record DiskGroupSections(String name, List<Section> parts) {

    /** Returns no volume if a listing is unreadable; the reader then has the reasons. */
    List<SharedVolume> volumes(SectionReader reader) {
        Optional<List<SharedVolume>> volumes = reader.parse(only("volumes"), lines -> VolumeRecords.read(name, lines));
        Optional<RecordTable> table = reader.parse(only("records"), lines -> RecordTable.read(name, lines));
        return volumes.isEmpty() || table.isEmpty()
                ? List.of()
                : reader.attempt(() -> mergedVolumes(
                                name, only("volumes").lines(), only("records").lines()))
                        .orElse(List.of());
    }

    /**
     * Merges the two listings of the volumes. Throws if one was truncated, because a missing volume could be open.
     *
     * @param records the output of {@code vxprint -lv}
     * @param table the output of {@code vxprint -ht}
     */
    public static List<SharedVolume> mergedVolumes(String group, List<String> records, List<String> table) {
        List<SharedVolume> volumes = VolumeRecords.read(group, records);
        RecordTable listed = RecordTable.read(group, table);
        TreeSet<String> missing = new TreeSet<>(listed.volumes());
        volumes.forEach(volume -> missing.remove(volume.name()));
        if (!missing.isEmpty()) {
            throw new UnreadableOutputException(
                    "vxprint -g " + group + " -lv", String.join("\n", records), "volumes " + missing);
        }
        if (listed.volumes().isEmpty() && !volumes.isEmpty()) {
            throw new UnreadableOutputException(
                    "vxprint -g " + group + " -ht", String.join("\n", table), "a 'v' record for each volume");
        }
        return volumes.stream()
                .map(volume -> volume.log() == VolumeLog.NONE && listed.logged().contains(volume.name())
                        ? volume.withLog(VolumeLog.DCO)
                        : volume)
                .toList();
    }

    /** Like {@link #volumes(SectionReader)}, and tells which volumes with a DCO have FastResync on, if that was asked. */
    List<SharedVolume> volumes(SectionReader required, SectionReader optional) {
        Set<String> enabled = new Sections(parts)
                .find("fastresync")
                .flatMap(section -> optional.parse(section, FastResync::enabledVolumes))
                .orElse(Set.of());
        return volumes(required).stream()
                .map(volume -> volume.log() == VolumeLog.DCO && enabled.contains(volume.name())
                        ? volume.withLog(VolumeLog.FAST_RESYNC)
                        : volume)
                .toList();
    }

    Layout layout(SectionReader reader) {
        return reader.parse(only("records"), lines -> PlexRecords.read(name, lines))
                .orElse(Layout.NONE);
    }

    /** Maps each volume set to its volumes. */
    Map<String, Set<String>> sets() {
        return RecordTable.read(name, only("records").lines()).sets();
    }

    List<Section> every(String part) {
        return new Sections(parts).every(part);
    }

    private Section only(String part) {
        return Probes.only(new Sections(parts), "the probe of disk group " + name, part);
    }
}
