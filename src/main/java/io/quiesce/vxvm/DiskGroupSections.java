package io.quiesce.vxvm;

import io.quiesce.command.Sections;
import io.quiesce.command.Sections.Section;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The sections of the output of {@link Probes} that belong to one disk group. */
record DiskGroupSections(String name, List<Section> parts) {

    List<SharedVolume> volumes() {
        return GroupVolumes.read(name, only("volumes").lines(), only("records").lines());
    }

    /** Maps each volume set to its volumes. */
    Map<String, Set<String>> sets() {
        return RecordTable.read(name, only("records").lines()).sets();
    }

    List<Section> every(String part) {
        return new Sections(parts).every(part);
    }

    private Section only(String part) {
        return Probes.only(new Sections(parts), "the look at disk group " + name, part);
    }
}
