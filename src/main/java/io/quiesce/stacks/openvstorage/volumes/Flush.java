package io.quiesce.stacks.openvstorage.volumes;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Decides about a flush: whom to ask for which vPool, who owns which volume, what is left. Pure functions. */
public final class Flush {

    /** Picks the report with more {@link #knowledge}. On a tie, picks the one with more work left. */
    private static final BinaryOperator<Volume> BETTER =
            BinaryOperator.maxBy(Comparator.comparingInt(Flush::knowledge).thenComparing(Volume::state));

    private Flush() {}

    /** Returns the vPools to query on each node. Nodes that serve no vPool or have no machine id are left out. */
    public static Map<Target, List<VPoolAccess>> accessesByNode(Map<Target, NodeFacts> nodes, List<VPool> vpools) {
        Map<Target, List<VPoolAccess>> accesses = new TreeMap<>();
        nodes.forEach((target, facts) -> facts.machineId().ifPresent(id -> {
            List<VPoolAccess> pools = vpools.stream()
                    .filter(vpool -> facts.serves(vpool.name()))
                    .map(vpool -> VPoolAccess.of(vpool, id))
                    .toList();
            if (!pools.isEmpty()) {
                accesses.put(target, pools);
            }
        }));
        return accesses;
    }

    /** Merges the answers of the nodes. */
    public static VolumeSample sample(Map<Target, Reading<VolumeReport>> readings) {
        Map<Target, VolumeReport> reports = NodeReadings.answers(readings);
        Map<String, Volume> best = new TreeMap<>();
        Map<String, Target> holders = new TreeMap<>();
        Map<Target, List<PoolFault>> faults = new TreeMap<>();
        reports.forEach((target, report) -> {
            if (!report.faults().isEmpty()) {
                faults.put(target, report.faults());
            }
            for (Volume volume : report.volumes()) {
                Volume bestSoFar = best.merge(volume.key(), volume, BETTER);
                if (volume.equals(bestSoFar) && volume.reportedByOwner()) {
                    holders.put(volume.key(), target);
                }
            }
        });
        List<Volume> volumes = best.values().stream()
                .map(volume -> volume.state() == VolumeState.NOT_LOCAL ? volume.with(VolumeState.UNOWNED) : volume)
                .toList();
        return new VolumeSample(
                volumes, holders, faults, listedByNobody(reports.values()), NodeReadings.failures(readings));
    }

    private static Set<String> listedByNobody(Collection<VolumeReport> reports) {
        Set<String> vpools = new TreeSet<>();
        reports.forEach(report -> report.faults().forEach(fault -> vpools.add(fault.vpool())));
        reports.forEach(report -> vpools.removeAll(report.listed()));
        return vpools;
    }

    /**
     * Like {@link #sample}, but leaves out volumes that none of these nodes owns. Their owners were not asked.
     *
     * @param isOwn accepts the volumes that count although no node claims them
     */
    public static VolumeSample ownOnly(Map<Target, Reading<VolumeReport>> readings, Predicate<Volume> isOwn) {
        VolumeSample all = sample(readings);
        List<Volume> owned = all.volumes().stream()
                .filter(volume -> volume.state().local() || isOwn.test(volume))
                .toList();
        return new VolumeSample(owned, all.holders(), all.faults(), all.silentPools(), all.notRead());
    }

    /** Ranks a report: 2 from the owner, 1 from a node that could not ask the owner, 0 from any other node. */
    private static int knowledge(Volume volume) {
        if (volume.state() == VolumeState.NOT_LOCAL) {
            return 0;
        }
        return volume.reportedByOwner() ? 2 : 1;
    }

    /** Returns the volumes that each node owns and can flush. Templates and deleted volumes need no flush. */
    public static Map<Target, List<Volume>> flushableByOwner(VolumeSample listing) {
        Map<Target, List<Volume>> byOwner = new TreeMap<>();
        for (Volume volume : listing.volumes()) {
            Target owner = listing.holders().get(volume.key());
            if (owner != null && volume.state().outstanding()) {
                byOwner.computeIfAbsent(owner, any -> new ArrayList<>()).add(volume);
            }
        }
        return byOwner;
    }
}
