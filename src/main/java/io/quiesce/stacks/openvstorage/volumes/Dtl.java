package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.core.command.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Whether the volumes that other nodes own can do without this node. Each must write to its distributed transaction log
 * ({@code OK_SYNC}) or have none ({@code OK_STANDALONE}). A volume that catches up or is degraded may hold its
 * unflushed writes on one node only. Pure.
 *
 * @param behind volumes whose owner does not report the log as in sync, sorted by key
 * @param silent volumes that no owner reported; the only log of their latest writes may be on the leaving node
 * @param notListed a sentence without a full stop for each vPool or node that could not be listed
 */
public record Dtl(List<Volume> behind, List<Volume> silent, List<String> notListed) {

    private static final String IN_SYNC = "OK_SYNC";
    private static final String NO_LOG = "OK_STANDALONE";
    private static final Set<String> SAFE = Set.of(IN_SYNC, NO_LOG);

    public Dtl {
        behind = List.copyOf(behind);
        silent = List.copyOf(silent);
        notListed = List.copyOf(notListed);
    }

    /**
     * Judges the volumes that the nodes listed.
     *
     * @param listing the merged results of {@link Volumes#list}; a vPool or node that could not be asked is not safe
     * @param leaving the node to be taken down; its own volumes go down with it and are ignored
     */
    public static Dtl of(VolumeSample listing, Target leaving) {
        List<Volume> behind = new ArrayList<>();
        List<Volume> silent = new ArrayList<>();
        for (Volume volume : listing.volumes()) {
            boolean leaves = leaving.equals(listing.holders().get(volume.key()));
            if (!leaves && isUnsafe(volume)) {
                (volume.reportedByOwner() ? behind : silent).add(volume);
            }
        }
        List<String> notListed = new ArrayList<>();
        for (String vpool : new TreeSet<>(listing.silentPools())) {
            notListed.add("no node could list the volumes of " + vpool);
        }
        new TreeMap<>(listing.notRead()).forEach((target, why) -> {
            if (!target.equals(leaving)) {
                notListed.add("the volumes of " + target.node() + " could not be listed: " + why);
            }
        });
        return new Dtl(behind, silent, notListed);
    }

    /**
     * Returns what would keep any node from going next: the keys of volumes whose log is not in sync, and the vPools
     * and nodes that could not be listed.
     *
     * @param known the keys of volumes that were stuck before, which are ignored
     */
    public static List<String> notInSync(VolumeSample listing, Set<String> known) {
        List<String> names = new ArrayList<>(new TreeSet<>(listing.silentPools()));
        new TreeSet<>(listing.notRead().keySet()).forEach(target -> names.add(target.node()));
        listing.volumes().stream()
                .filter(volume -> isUnsafe(volume) && !known.contains(volume.key()))
                .forEach(volume -> names.add(volume.key()));
        return names;
    }

    /** Returns the keys of the volumes that have a log, whether it is in sync or lags. */
    public static List<String> withLog(VolumeSample listing) {
        return listing.volumes().stream()
                .filter(volume -> volume.dtl().equals(IN_SYNC) || volume.hasLaggingDtl())
                .map(Volume::key)
                .toList();
    }

    /**
     * Returns the keys of the volumes that had a log and have none now. The framework removes a log for which it finds no
     * other node, and its checkup restores the log only hours later (ovs/lib/vdisk.py, dtl_checkup).
     */
    public static List<String> lost(VolumeSample listing, Collection<String> hadLog) {
        Set<String> keys = Set.copyOf(hadLog);
        return listing.volumes().stream()
                .filter(volume -> volume.dtl().equals(NO_LOG) && keys.contains(volume.key()))
                .map(Volume::key)
                .toList();
    }

    private static boolean isUnsafe(Volume volume) {
        return volume.takesWrites() && !SAFE.contains(volume.dtl());
    }
}
