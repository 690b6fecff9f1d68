package io.quiesce.openvstorage;

import io.quiesce.command.Reading;
import io.quiesce.command.Reading.NotRead;
import io.quiesce.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.openvstorage.Volumes.Access;
import io.quiesce.openvstorage.Volumes.PoolFault;
import io.quiesce.openvstorage.Volumes.Seen;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Decides about a flush: whom to ask for which vPool, who owns which volume, what is left. Pure functions. */
public final class Flush {

    private Flush() {}

    /** Returns the vPools to query on each node. Nodes that serve no vPool or have no machine id are left out. */
    public static Map<Target, List<Access>> asks(Map<Target, NodeFacts> nodes, List<VPool> vpools) {
        Map<Target, List<Access>> asks = new TreeMap<>();
        nodes.forEach((target, facts) -> facts.machineId().ifPresent(id -> {
            List<Access> pools = vpools.stream()
                    .filter(p -> facts.serves(p.name()))
                    .map(p -> Access.of(p, id))
                    .toList();
            if (!pools.isEmpty()) {
                asks.put(target, pools);
            }
        }));
        return asks;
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
                    .filter(v -> !v.state().atRest() && !excused.contains(v.key()))
                    .toList();
        }

        /** Returns the volumes of {@link #left} that will not come to rest by waiting. */
        public List<Volume> stuck(Set<String> excused) {
            return left(excused).stream().filter(v -> v.state().stuck()).toList();
        }

        /**
         * Whether every volume is at rest or excused. False if a node did not answer or no node could list a vPool,
         * because either may hold unreported volumes.
         */
        public boolean drained(Set<String> excused) {
            return notRead.isEmpty() && silentPools.isEmpty() && left(excused).isEmpty();
        }

        /**
         * Whether the volume exists but no node runs it. Clients since 6.0 name no owner for a stopped volume. An
         * unowned volume therefore counts only if all nodes answered.
         */
        public boolean isStopped(Volume volume) {
            return volume.state() == VolumeState.UNREACHABLE
                    || (volume.state() == VolumeState.UNOWNED && notRead.isEmpty() && faults.isEmpty());
        }

        /** How many volumes are in each state. */
        public Map<VolumeState, Long> counts() {
            Map<VolumeState, Long> counts = new TreeMap<>();
            volumes.forEach(v -> counts.merge(v.state(), 1L, Long::sum));
            return counts;
        }

        /** The total size of the snapshots that have not reached the backend yet. Unknown sizes count as zero. */
        public long waitingBytes() {
            return volumes.stream().mapToLong(v -> v.waitingBytes().orElse(0)).sum();
        }
    }

    /** Merges the answers of the nodes. */
    public static Sample sample(Map<Target, Reading<Seen>> readings) {
        Map<String, Volume> best = new TreeMap<>();
        Map<String, Target> holders = new TreeMap<>();
        Map<Target, List<PoolFault>> faults = new TreeMap<>();
        Set<String> silent = new TreeSet<>();
        Map<Target, String> notRead = new TreeMap<>();
        new TreeMap<>(readings).forEach((target, reading) -> {
            if (reading instanceof NotRead<Seen> failed) {
                notRead.put(target, failed.why());
            }
            reading.asOptional().ifPresent(seen -> {
                if (!seen.faults().isEmpty()) {
                    faults.put(target, seen.faults());
                }
                for (Volume volume : seen.volumes()) {
                    if (volume.equals(best.merge(volume.key(), volume, Flush::better)) && knowledge(volume) == 2) {
                        holders.put(volume.key(), target);
                    }
                }
            });
        });
        faults.values().forEach(list -> list.forEach(f -> silent.add(f.vpool())));
        readings.values().forEach(r -> r.asOptional().ifPresent(seen -> silent.removeAll(seen.listed())));
        List<Volume> volumes = best.values().stream()
                .map(v -> v.state() == VolumeState.NOT_LOCAL ? v.with(VolumeState.UNOWNED) : v)
                .toList();
        return new Sample(volumes, holders, faults, silent, notRead);
    }

    /** Like {@link #sample}, but leaves out volumes that none of these nodes owns. Their owners were not asked. */
    public static Sample ownOnly(Map<Target, Reading<Seen>> readings) {
        Sample all = sample(readings);
        return new Sample(
                all.volumes().stream().filter(v -> v.state().local()).toList(),
                all.holders(),
                all.faults(),
                all.silentPools(),
                all.notRead());
    }

    /** Picks the report with more {@link #knowledge}. On a tie, picks the one with more work left. */
    private static Volume better(Volume a, Volume b) {
        if (knowledge(a) != knowledge(b)) {
            return knowledge(a) > knowledge(b) ? a : b;
        }
        return b.state().compareTo(a.state()) > 0 ? b : a;
    }

    /** Ranks a report: 2 from the owner, 1 from a node that could not ask the owner, 0 from any other node. */
    private static int knowledge(Volume volume) {
        if (volume.state() == VolumeState.NOT_LOCAL) {
            return 0;
        }
        return volume.owner().isPresent() && volume.state().local() ? 2 : 1;
    }

    /**
     * Which node flushes which volume.
     *
     * @param byNode the volumes each node owns and can flush
     * @param halted volumes that their owner reports as halted or faulty
     * @param withoutOwner volumes whose owner did not answer
     */
    public record Assignment(Map<Target, List<Volume>> byNode, List<Volume> halted, List<Volume> withoutOwner) {
        public Assignment {
            byNode = Map.copyOf(byNode);
            halted = List.copyOf(halted);
            withoutOwner = List.copyOf(withoutOwner);
        }
    }

    /** Assigns each volume of a listing to its owner. Templates and deleted volumes need no flush. */
    public static Assignment assign(Sample listing) {
        Map<Target, List<Volume>> byNode = new TreeMap<>();
        for (Volume volume : only(listing.volumes(), VolumeState::outstanding)) {
            Optional.ofNullable(listing.holders().get(volume.key()))
                    .ifPresent(t ->
                            byNode.computeIfAbsent(t, k -> new ArrayList<>()).add(volume));
        }
        List<Volume> stuck = only(listing.volumes(), VolumeState::stuck);
        return new Assignment(byNode, only(stuck, VolumeState::local), only(stuck, s -> !s.local()));
    }

    private static List<Volume> only(Collection<Volume> volumes, Predicate<VolumeState> which) {
        return volumes.stream().filter(v -> which.test(v.state())).toList();
    }
}
