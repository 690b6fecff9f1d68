package io.quiesce.stacks.vxvm.volumes;

import io.quiesce.stacks.vxvm.volumes.HostUses.Export;
import io.quiesce.stacks.vxvm.volumes.HostUses.Loop;
import io.quiesce.stacks.vxvm.volumes.OpenFiles.HoldingProcess;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Works out the holders of each shared volume. Any user of a mounted file system holds the underlying volume. If a
 * process has a file that matches no volume, the process counts as holding every volume in use, to be safe. This
 * includes processes that use Oracle Disk Manager, whose driver hides the files.
 */
public final class Holders {

    private static final Pattern DEVICE = Pattern.compile("/dev/vx/r?dsk/([^/:]+/[^/: ]+)");

    private static final String ODM = "/dev/odm/";

    private final MountTable mounts;
    private final Map<String, Set<String>> volumes;
    private final Map<String, Set<Holder>> holdersByVolume = new LinkedHashMap<>();
    private final Map<String, Set<Holder>> usersByPoint = new LinkedHashMap<>();

    /**
     * @param mounts all mounts of the host
     * @param volumes the volume keys for each device of the shared groups: one for a volume, several for a volume set
     */
    public Holders(MountTable mounts, Map<String, Set<String>> volumes) {
        this.mounts = mounts;
        this.volumes = Map.copyOf(volumes);
        mounts.rows().stream()
                .filter(row -> row.volume().isPresent())
                .forEach(row -> add(volumesBehind(row), Holder.of(mounts.mount(row, ""))));
    }

    /** Adds the mounts that are not of shared volumes, but keep the mount of one busy. */
    public void addSubmounts() {
        for (MountRow row : mounts.rows()) {
            if (volumesBehind(row).isEmpty()) {
                mounts.parent(row).ifPresent(parent -> addUser(parent, new Holder(HolderKind.SUBMOUNT, row.point())));
            }
        }
    }

    public void addExports(List<Export> exports) {
        for (Export export : exports) {
            Holder holder = new Holder(HolderKind.NFS_EXPORT, export.path());
            addUser(export.path(), holder);
            if (export.crossing()) {
                mounts.rows().stream()
                        .filter(row -> MountTable.isBelow(row.point(), export.path()))
                        .forEach(row -> addUser(row, holder));
            }
        }
    }

    public void addSwaps(List<String> swaps) {
        swaps.forEach(path -> addUser(path, new Holder(HolderKind.SWAP, path)));
    }

    public void addLoops(List<Loop> loops) {
        loops.forEach(
                loop -> addUser(loop.behind(), new Holder(HolderKind.LOOP, loop.device() + " on " + loop.behind())));
    }

    /** @param open the keys of the open volumes; lsof was asked about these and about the mounted ones */
    public void addProcesses(List<HoldingProcess> processes, Set<String> open) {
        Set<String> inUse = new TreeSet<>(open);
        inUse.addAll(holdersByVolume.keySet());
        for (HoldingProcess process : processes) {
            for (String file : process.files()) {
                String by = file.startsWith(ODM) ? Holder.BY_ODM : "";
                Holder holder = new Holder(HolderKind.PROCESS, process.name() + by);
                if (volumesOf(file).isEmpty()) {
                    add(inUse, holder);
                    mounts.rows().forEach(row -> addUser(row, holder));
                } else {
                    addUser(file, holder);
                }
            }
        }
    }

    /** Returns the holders by volume key. An open volume without a known holder gets a {@link HolderKind#UNKNOWN} one. */
    public Map<String, List<Holder>> byVolume(Set<String> open) {
        Map<String, List<Holder>> all = new LinkedHashMap<>();
        holdersByVolume.forEach((key, holders) -> all.put(key, List.copyOf(holders)));
        open.forEach(key -> all.putIfAbsent(key, List.of(new Holder(HolderKind.UNKNOWN, "nobody was found"))));
        return all;
    }

    /** Returns those that keep each mount of a shared volume busy, by its mount point. */
    public Map<String, Set<Holder>> byMountPoint() {
        return Map.copyOf(usersByPoint);
    }

    private void addUser(String path, Holder holder) {
        add(volumesOf(path), holder);
        mounts.mountOf(path).ifPresent(row -> addUser(row, holder));
    }

    private void addUser(MountRow mount, Holder holder) {
        if (!volumesBehind(mount).isEmpty()) {
            add(volumesBehind(mount), holder);
            usersByPoint
                    .computeIfAbsent(mount.point(), point -> new LinkedHashSet<>())
                    .add(holder);
        }
    }

    private void add(Set<String> keys, Holder holder) {
        keys.forEach(key -> holdersByVolume
                .computeIfAbsent(key, volume -> new LinkedHashSet<>())
                .add(holder));
    }

    /** Returns the shared volumes behind a device path or a file path; empty if there are none. */
    private Set<String> volumesOf(String path) {
        Matcher device = DEVICE.matcher(path);
        return device.lookingAt()
                ? volumes.getOrDefault(device.group(1), Set.of())
                : mounts.mountOf(path).map(this::volumesBehind).orElse(Set.of());
    }

    private Set<String> volumesBehind(MountRow mount) {
        return mount.volume().map(volumes::get).orElse(Set.of());
    }
}
