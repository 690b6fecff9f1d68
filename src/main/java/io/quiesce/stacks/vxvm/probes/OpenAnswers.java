package io.quiesce.stacks.vxvm.probes;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Section;
import io.quiesce.core.command.Sections;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.stacks.vxvm.VeritasNames;
import io.quiesce.stacks.vxvm.cluster.ClusterMode;
import io.quiesce.stacks.vxvm.cluster.CvmRole;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.cluster.NodeState;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.Holders;
import io.quiesce.stacks.vxvm.volumes.HostUses;
import io.quiesce.stacks.vxvm.volumes.MountObstacle;
import io.quiesce.stacks.vxvm.volumes.MountRow;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import io.quiesce.stacks.vxvm.volumes.OpenFiles;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Builds an {@link VolumeUsage} from the output of {@link OpenVolumes}. A volume counts as open if it has the flag {@code
 * open} or if a holder was found.
 */
final class OpenAnswers {

    static final String WHAT = "the probe of open volumes";
    private static final String NO_FILE = "No such file or directory";
    private static final int NONE_FOUND = 1;

    private final Probes probes;
    private final SectionReader reader;
    private final Sections sections;
    private final boolean isOut;
    private final ClusterMode mode;
    private final MountTable mounts;
    private final List<DiskGroup> groups;

    /**
     * Uses a placeholder for each unreadable section, so that errors in the other sections are found too. {@link #read}
     * never builds a result from placeholders.
     */
    OpenAnswers(Probes probes, Sections sections, Predicate<String> isPrivate) {
        this.probes = probes;
        this.sections = sections;
        this.reader = new SectionReader(probes, sections, WHAT);
        this.isOut = reader.attempt(
                        () -> NodeState.read(part("nodestate").lines()).state() == MembershipState.OUT)
                .orElse(false);
        this.mode = reader.attempt(() -> ClusterMode.read(part("mode"))).orElse(ClusterMode.UNKNOWN);
        this.mounts = reader.parse("mounts", MountTable::read).orElse(new MountTable(List.of()));
        this.groups = DiskGroup.resolved(rows("dgs", DiskGroup::readAll), isPrivate);
    }

    Reading<VolumeUsage> read(Exited exited) {
        boolean hasBasics = reader.problems().isEmpty();
        Optional<String> doubt = hasBasics ? doubt() : Optional.empty();
        if (doubt.isPresent()) {
            return new Reading.NotRead<>(doubt.get(), exited);
        }
        probes.failures(sections, runnableSections(), requiredSections()).forEach(reader::refuse);
        if (isOut) {
            return reader.result(
                    exited,
                    () -> new VolumeUsage(
                            0, List.of(), possiblySharedMounts(Map.of()), Map.of(), obstacles(), Map.of()));
        }
        List<DiskGroupSections> read =
                Probes.groups(sections, hasBasics ? Optional.of(groups) : Optional.empty(), reader);
        List<SharedVolume> volumes =
                read.stream().flatMap(group -> group.volumes(reader).stream()).toList();
        Uses uses = new Uses(
                rows("swaps", HostUses::swaps),
                rows("loops", HostUses::loops),
                rows("exports", HostUses::exports),
                processes());
        return reader.result(exited, () -> volumeUsage(read, volumes, uses));
    }

    private record Uses(
            List<String> swaps,
            List<HostUses.Loop> loops,
            List<HostUses.Export> exports,
            List<OpenFiles.HoldingProcess> processes) {}

    private List<OpenFiles.HoldingProcess> processes() {
        return sections.find("files")
                .filter(files -> files.code() <= NONE_FOUND)
                .flatMap(files -> reader.attempt(() -> OpenFiles.read(files.lines())))
                .orElse(List.of());
    }

    /** Explains why the node's list of volumes may be incomplete; empty if the list can be trusted. */
    private Optional<String> doubt() {
        List<String> shared = DiskGroup.sharedNames(groups);
        return isOut ? doubtOutsideCluster(shared) : doubtInsideCluster(shared);
    }

    private Optional<String> doubtOutsideCluster(List<String> shared) {
        if (mode.role() != CvmRole.OUT) {
            return Optional.of("vxclustadm says that the node is out of the cluster, vxdctl that it is in it");
        }
        return DiskGroup.readableNames(groups).isEmpty()
                ? Optional.empty()
                : Optional.of("the node is out of the cluster, and yet the shared disk groups "
                        + String.join(", ", shared) + " are imported");
    }

    private Optional<String> doubtInsideCluster(List<String> shared) {
        if (!mode.configd()) {
            return Optional.of("vxconfigd is not enabled, so open volumes cannot be listed");
        }
        if (mode.role() == CvmRole.OUT) {
            return Optional.of("vxclustadm says that the node is in the cluster, vxdctl that it is not");
        }
        List<String> disabled = DiskGroup.disabledSharedNames(groups);
        if (!disabled.isEmpty()) {
            return Optional.of("the disk groups " + String.join(", ", disabled)
                    + " are disabled here, so their open volumes cannot be listed");
        }
        return part("dgs").ok() && shared.isEmpty()
                ? Optional.of("the node is in the cluster, and yet it lists no shared disk group")
                : Optional.empty();
    }

    /** Returns the sections whose program must be runnable. The query for the CFS primary may still fail. */
    private Set<String> runnableSections() {
        Set<String> run = new HashSet<>();
        if (mounts.rows().stream().anyMatch(MountRow::isCluster)) {
            run.add("primary");
        }
        if (!isOut && sections.find("files").isPresent()) {
            run.addAll(Set.of("files", "odm", "exports", "swaps", "loops"));
        }
        return run;
    }

    /**
     * Returns the sections that must have exit code 0. The sections that name holders count only if a volume is open or
     * mounted. A missing export table means no exports, and a missing {@code /dev/odm} means no Oracle Disk Manager.
     * lsof exits with 1 when it finds no process.
     */
    private Set<String> requiredSections() {
        if (isOut) {
            return Set.of();
        }
        Set<String> needed = new HashSet<>(Set.of("dgs", "records", "volumes"));
        sections.find("files").ifPresent(files -> {
            needed.addAll(Set.of("swaps", "loops"));
            for (String optional : List.of("exports", "odm")) {
                if (!part(optional).text().endsWith(NO_FILE)) {
                    needed.add(optional);
                }
            }
            if (files.code() != NONE_FOUND) {
                needed.add("files");
            }
        });
        return needed;
    }

    private VolumeUsage volumeUsage(List<DiskGroupSections> read, List<SharedVolume> volumes, Uses uses) {
        Map<String, String> primaries = new HashMap<>();
        read.forEach(group -> addPrimaries(group, primaries));
        List<ClusterMount> mounted = possiblySharedMounts(primaries);
        Map<String, Set<String>> devices = devices(read, volumes);
        for (ClusterMount mount : mounted) {
            if (!devices.containsKey(mount.volume())) {
                throw new UnreadableOutputException(
                        MountTable.FILE, mount.volume() + " " + mount.point(), "volumes of " + devices.keySet());
            }
        }
        Set<String> open = volumes.stream()
                .filter(SharedVolume::open)
                .map(SharedVolume::key)
                .collect(Collectors.toSet());
        Holders found = holders(devices, open, uses);
        Map<String, List<Holder>> holders = found.byVolume(open);
        return new VolumeUsage(
                read.size(),
                withHeldAsOpen(volumes, holders.keySet()),
                mounted,
                holders,
                obstacles(),
                found.byMountPoint());
    }

    /** The volumes behind each device that can be mounted: a volume, or a volume set under the set's own name. */
    private static Map<String, Set<String>> devices(List<DiskGroupSections> groups, List<SharedVolume> volumes) {
        Map<String, Set<String>> devices = new TreeMap<>();
        volumes.forEach(volume -> devices.put(volume.key(), Set.of(volume.key())));
        groups.forEach(group -> group.sets()
                .forEach((set, names) -> devices.put(
                        group.name() + "/" + set,
                        names.stream().map(name -> group.name() + "/" + name).collect(Collectors.toSet()))));
        return devices;
    }

    private Holders holders(Map<String, Set<String>> devices, Set<String> open, Uses uses) {
        Holders holders = new Holders(mounts, devices);
        holders.addSubmounts();
        holders.addSwaps(uses.swaps());
        holders.addLoops(uses.loops());
        holders.addExports(uses.exports());
        holders.addProcesses(uses.processes(), open);
        return holders;
    }

    private static List<SharedVolume> withHeldAsOpen(List<SharedVolume> volumes, Set<String> held) {
        return volumes.stream()
                .map(volume -> held.contains(volume.key()) ? volume.asOpen() : volume)
                .toList();
    }

    /** Returns the mounts of all groups not known to be private. After an abort, a mount can outlast its group. */
    private List<ClusterMount> possiblySharedMounts(Map<String, String> primaries) {
        return mounts.rows().stream()
                .filter(row -> row.volume().isPresent())
                .filter(row -> groups.stream().filter(row::isIn).allMatch(DiskGroup::shared))
                .map(row -> mounts.mount(row, primaries.getOrDefault(row.point(), "")))
                .toList();
    }

    private Map<String, MountObstacle> obstacles() {
        Map<String, MountObstacle> obstacles = new HashMap<>();
        mounts.rows().stream()
                .filter(row -> row.volume().isPresent())
                .forEach(row -> mounts.obstacle(row).ifPresent(found -> obstacles.putIfAbsent(row.point(), found)));
        return obstacles;
    }

    private static void addPrimaries(DiskGroupSections group, Map<String, String> primaries) {
        List<String> points = group.every("point").stream()
                .map(point -> MountTable.unescaped(point.firstLine().replace("%%", "%")))
                .toList();
        List<Section> answers = group.every("primary");
        if (points.size() != answers.size()) {
            throw new UnreadableOutputException(
                    WHAT, points.toString(), answers.size() + " answers of fsclustadm -v showprimary");
        }
        for (int i = 0; i < points.size(); i++) {
            primaries.put(points.get(i), primary(answers.get(i)));
        }
    }

    /**
     * Returns the primary's host name; empty if fsclustadm names none. That is no error, because the primary does not
     * affect which volumes are open.
     */
    private static String primary(Section section) {
        List<String> hosts = section.lines().stream()
                .map(String::strip)
                .filter(VeritasNames.OF_HOST.asMatchPredicate())
                .toList();
        return section.ok() && hosts.size() == 1 ? hosts.get(0) : "";
    }

    /** A program that failed has no rows. {@link #requiredSections} says whether that is acceptable. */
    private <T> List<T> rows(String name, Function<List<String>, List<T>> parser) {
        return part(name).ok() ? reader.parse(name, parser).orElse(List.of()) : List.of();
    }

    private Section part(String name) {
        return Probes.only(sections, WHAT, name);
    }
}
