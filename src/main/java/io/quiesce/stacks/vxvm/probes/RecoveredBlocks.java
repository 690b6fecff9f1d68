package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.RecoveryCount;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Reads, with one command, how many blocks a node has read and written back for recovery in each disk group. A higher
 * count reveals a resynchronisation that began and ended between two probes.
 */
@Sends(value = "vxstat -g … -f b", source = "Veritas InfoScale 7, vxstat(1M)")
public final class RecoveredBlocks {

    private static final String WHAT = "the probe of recovered blocks";

    private final Probes probes;

    public RecoveredBlocks(CommandRunner runner) {
        this.probes = new Probes(runner)
                .eachGroup()
                .add("recovery", "vxstat -g \"$g\" -f b")
                .endEach();
    }

    /**
     * Returns the blocks by shared disk group, since the counters were reset.
     *
     * @throws io.quiesce.core.command.UnreadableOutputException if an answer has a form that is not known
     */
    public Reading<Map<String, Long>> read(Target target) {
        CommandResult result = probes.send(target, "recovered-blocks", "Check whether volumes were resynchronised");
        return Reading.of(result, this::blocks);
    }

    private Reading<Map<String, Long>> blocks(Exited exited) {
        Sections sections = withoutEmptyGroups(Sections.read(WHAT, exited));
        List<String> failures = probes.failures(sections, Set.of(), Set.of("dgs", "recovery"));
        return Probes.readUnless(failures, exited, () -> blocks(sections));
    }

    private static Reading<Map<String, Long>> blocks(Sections sections) {
        List<String> groups = DiskGroup.readableNames(
                DiskGroup.readAll(Probes.only(sections, WHAT, "dgs").lines()));
        Map<String, Long> blocks = new TreeMap<>();
        for (DiskGroupSections group : Probes.groups(sections, groups)) {
            for (Section counts : group.every("recovery")) {
                Map<String, Long> volumes = RecoveryCount.read(group.name(), counts.lines());
                blocks.put(group.name(), volumes.values().stream().reduce(0L, Long::sum));
            }
        }
        return new Reading.Read<>(blocks);
    }

    /** Drops the sections of disk groups without volumes, for which vxstat exits with {@link Probes#NO_RECORD}. */
    private static Sections withoutEmptyGroups(Sections sections) {
        return new Sections(sections.all().stream()
                .filter(section -> !section.name().equals("recovery") || section.code() != Probes.NO_RECORD)
                .toList());
    }

    /**
     * Returns the disk groups whose count has grown. Groups without an earlier count are ignored.
     *
     * @param except volumes ({@code group/name}) that already needed recovery; their groups are ignored too
     */
    public static List<String> grownGroups(
            Map<String, Long> before, Map<String, Long> after, Collection<String> except) {
        return new TreeMap<>(after)
                .entrySet().stream()
                        .filter(count -> before.getOrDefault(count.getKey(), Long.MAX_VALUE) < count.getValue())
                        .map(Map.Entry::getKey)
                        .filter(group -> except.stream().noneMatch(volume -> volume.startsWith(group + "/")))
                        .toList();
    }
}
