package io.quiesce.stacks.vxvm.probes;

import io.quiesce.stacks.vxvm.AttributeTable;
import io.quiesce.stacks.vxvm.AttributeTable.AttributeRow;
import io.quiesce.stacks.vxvm.vcs.SharedStorage;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.MountRow;
import io.quiesce.stacks.vxvm.volumes.MountTable;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Works out what shared storage each resource takes away, from its attributes rather than from its agent. What cannot be
 * read counts as shared. A part of {@link VcsAnswers}.
 *
 * @param diskGroups those of the node that was asked. A member lists every shared one
 * @param mounts the mount table of that node. Both are read only if {@link #IF_NEEDED} holds
 */
record ResourceStorage(
        AttributeTable table, Supplier<Optional<List<DiskGroup>>> diskGroups, Supplier<Optional<MountTable>> mounts) {

    /** Follows the probe of the resources. Holds if any but a CFSMount has a mount point or a disk group. */
    static final String IF_NEEDED = """
            if printf '%s\\n' "$out" | awk '$2 == "MountPoint" || $2 == "DiskGroup" {n++}
                $2 == "Type" && $4 == "CFSMount" {n--} END {exit n <= 0}'; then
            """;

    private static final String VOLUMES = "/dev/vx/dsk/";

    /** These agents stop several volumes. CVMVolDg is not among them: it leaves a disk group with open volumes alone. */
    private static final Set<String> OF_WHOLE_GROUP = Set.of("DiskGroup", "VolumeSet");

    /** The mount point may differ by system, except for a cluster mount. */
    Set<String> mountPoints(String resource) {
        Stream<String> points = isClusterMount(resource)
                ? Stream.of(table.requiredValue(resource, "MountPoint"))
                : values(resource, "MountPoint");
        return points.map(point -> point.replaceFirst("(?<=.)/+$", "")).collect(Collectors.toSet());
    }

    SharedStorage sharedStorage(String resource) {
        Set<String> volumes = values(resource, "DiskGroup")
                .flatMap(group -> stoppedVolumes(resource).map(volume -> group + "/" + volume))
                .filter(this::isSharedVolume)
                .collect(Collectors.toSet());
        return new SharedStorage(
                mountsShared(resource, new HashSet<>()), bindSources(resource).collect(Collectors.toSet()), volumes);
    }

    private Stream<String> stoppedVolumes(String resource) {
        return OF_WHOLE_GROUP.contains(table.value(resource, "Type")) ? Stream.of("") : values(resource, "Volume");
    }

    /** @param seen ends a cycle of bind mounts */
    private boolean mountsShared(String resource, Set<String> seen) {
        Set<String> points = mountPoints(resource);
        if (points.isEmpty() || !seen.add(resource)) {
            return false;
        }
        return isClusterMount(resource)
                || values(resource, "BlockDevice")
                        .anyMatch(device ->
                                device.startsWith(VOLUMES) && isSharedVolume(device.substring(VOLUMES.length())))
                || bindSources(resource).anyMatch(source -> isOnSharedMount(source, seen))
                || hasSharedMount(row -> points.contains(row.point()));
    }

    /** The file system of the directory may be mounted on this node, or by a resource on another. */
    private boolean isOnSharedMount(String directory, Set<String> seen) {
        Predicate<String> containsIt = point -> MountTable.isBelow(directory, point);
        return hasSharedMount(row -> containsIt.test(row.point()))
                || table.objects().stream()
                        .anyMatch(
                                other -> mountPoints(other).stream().anyMatch(containsIt) && mountsShared(other, seen));
    }

    private boolean hasSharedMount(Predicate<MountRow> matches) {
        return mounts.get()
                .map(all -> all.rows().stream()
                        .filter(matches)
                        .flatMap(row -> row.volume().stream())
                        .anyMatch(this::isSharedVolume))
                .orElse(true);
    }

    /** A disabled disk group may have lost its mark as shared. */
    private boolean isSharedVolume(String volume) {
        return diskGroups
                .get()
                .map(all -> all.stream()
                        .anyMatch(
                                group -> volume.startsWith(group.name() + "/") && (group.shared() || !group.enabled())))
                .orElse(true);
    }

    /** The BlockDevice of a bind mount is a directory. */
    private Stream<String> bindSources(String resource) {
        return values(resource, "BlockDevice").filter(device -> device.startsWith("/") && !device.startsWith("/dev/"));
    }

    private boolean isClusterMount(String resource) {
        return table.value(resource, "Type").equals("CFSMount");
    }

    private Stream<String> values(String resource, String attribute) {
        return table.findRows(resource, attribute).stream()
                .map(AttributeRow::value)
                .filter(value -> !value.isEmpty());
    }
}
