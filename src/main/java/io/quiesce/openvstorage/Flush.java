package io.quiesce.openvstorage;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.openvstorage.Volumes.Access;
import io.quiesce.openvstorage.Volumes.PoolFault;
import io.quiesce.openvstorage.Volumes.Seen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Decides about a flush: whom to ask for which vPool, who owns which volume, what is left. Pure functions. */
public final class Flush {

    private Flush() {}

    /** Returns the vPools to query on each node. Nodes that serve no vPool or have no machine id are left out. */
    public static Map<Target, List<Access>> asks(Map<Target, NodeFacts> nodes, List<VPool> vpools) {
        Map<Target, List<Access>> accesses = new TreeMap<>();
        nodes.forEach((target, facts) -> facts.machineId().ifPresent(id -> {
            List<Access> pools = vpools.stream()
                    .filter(vpool -> facts.serves(vpool.name()))
                    .map(vpool -> Access.of(vpool, id))
                    .toList();
            if (!pools.isEmpty()) {
                accesses.put(target, pools);
            }
        }));
        return accesses;
    }

    /**
     * The merged answers of several nodes, with one entry per volume.
     *
     * @param volumes each volume as its owner reports it, sorted by {@code vpool/id}. A volume that only other nodes
     *     report is {@link VolumeState#UNOWNED} or unreachable, never at rest.
     * @param holders the node that answered as owner, by {@link Volume#key()}
     * @param faults per node, the vPools it could not list
     * @param silentPools vPools that no node could list; their volumes are unknown
     * @param notRead the reason for each node that did not answer
     */
    public record Sample(
            List<Volume> volumes,
            Map<String, Target> holders,
            Map<Target, List<PoolFault>> faults,
            Set<String> silentPools,
            Map<Target, String> notRead) {

        public Sample {
            volumes = List.copyOf(volumes);
            holders = Map.copyOf(holders);
            faults = Map.copyOf(faults);
            silentPools = Set.copyOf(silentPools);
            notRead = Map.copyOf(notRead);
        }

        /** Returns the volumes that are neither at rest nor excused by a person. */
        public List<Volume> left(Set<String> excused) {
            return volumes.stream()
                    .filter(volume -> !volume.state().atRest() && !excused.contains(volume.key()))
                    .toList();
        }

        /** Returns the volumes of {@link #left} that will not come to rest by waiting. */
        public List<Volume> stuck(Set<String> excused) {
            return left(excused).stream()
                    .filter(volume -> volume.state().stuck())
                    .toList();
        }

        /**
         * Whether the volume exists but no node runs it. Clients since 6.0 name no owner for a stopped volume. An
         * unowned volume therefore counts only if all nodes answered.
         */
        public boolean isStopped(Volume volume) {
            return volume.state() == VolumeState.UNREACHABLE
                    || (volume.state() == VolumeState.UNOWNED && notRead.isEmpty() && faults.isEmpty());
        }

        Map<String, List<Volume>> volumesByVPool() {
            return volumes.stream().collect(Collectors.groupingBy(Volume::vpool));
        }

        /** The total size of the snapshots that have not reached the backend yet. Unknown sizes count as zero. */
        public long waitingBytes() {
            return volumes.stream()
                    .mapToLong(volume -> volume.waitingBytes().orElse(0))
                    .sum();
        }
    }

    /** Merges the answers of the nodes. */
    public static Sample sample(Map<Target, Reading<Seen>> readings) {
        Map<Target, Seen> reports = NodeReadings.answers(readings);
        Map<String, Volume> best = new TreeMap<>();
        Map<String, Target> holders = new TreeMap<>();
        Map<Target, List<PoolFault>> faults = new TreeMap<>();
        reports.forEach((target, report) -> {
            if (!report.faults().isEmpty()) {
                faults.put(target, report.faults());
            }
            for (Volume volume : report.volumes()) {
                Volume bestSoFar = best.merge(volume.key(), volume, Flush::better);
                if (volume.equals(bestSoFar) && volume.reportedByOwner()) {
                    holders.put(volume.key(), target);
                }
            }
        });
        List<Volume> volumes = best.values().stream()
                .map(volume -> volume.state() == VolumeState.NOT_LOCAL ? volume.with(VolumeState.UNOWNED) : volume)
                .toList();
        return new Sample(volumes, holders, faults, listedByNobody(reports.values()), NodeReadings.failures(readings));
    }

    private static Set<String> listedByNobody(Collection<Seen> reports) {
        Set<String> vpools = new TreeSet<>();
        reports.forEach(report -> report.faults().forEach(fault -> vpools.add(fault.vpool())));
        reports.forEach(report -> vpools.removeAll(report.listed()));
        return vpools;
    }

    /** Like {@link #sample}, but leaves out volumes that none of these nodes owns. Their owners were not asked. */
    public static Sample ownOnly(Map<Target, Reading<Seen>> readings) {
        Sample all = sample(readings);
        List<Volume> owned =
                all.volumes().stream().filter(volume -> volume.state().local()).toList();
        return new Sample(owned, all.holders(), all.faults(), all.silentPools(), all.notRead());
    }

    /** Picks the report with more {@link #knowledge}. On a tie, picks the one with more work left. */
    private static Volume better(Volume one, Volume other) {
        if (knowledge(one) != knowledge(other)) {
            return knowledge(one) > knowledge(other) ? one : other;
        }
        return other.state().compareTo(one.state()) > 0 ? other : one;
    }

    /** Ranks a report: 2 from the owner, 1 from a node that could not ask the owner, 0 from any other node. */
    private static int knowledge(Volume volume) {
        if (volume.state() == VolumeState.NOT_LOCAL) {
            return 0;
        }
        return volume.reportedByOwner() ? 2 : 1;
    }

    /** Returns the volumes that each node owns and can flush. Templates and deleted volumes need no flush. */
    static Map<Target, List<Volume>> flushableByOwner(Sample listing) {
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
