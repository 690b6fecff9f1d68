package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.PoolToFlush;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.steps.drain.DrainRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Asks the nodes of a plan about their volumes, and compares the answers with the plan. */
public final class PlannedFlush {

    private PlannedFlush() {}

    /**
     * Sends the request. If no node of the plan serves a vPool, the sample is empty, which is not an error. For a
     * single-node plan, the sample holds only the volumes that this node owns.
     */
    public static VolumeSample askNodes(
            ShutdownPlan plan, Run run, BiFunction<Target, List<VPoolAccess>, Reading<VolumeReport>> request) {
        Map<Target, List<VPoolAccess>> pools = pools(plan);
        Map<Target, Reading<VolumeReport>> readings = run.nodes(pools.keySet())
                .ifAny()
                .read(target -> request.apply(target, pools.getOrDefault(target, List.of())));
        return plan.coversOneNode()
                ? Flush.ownOnly(readings, volume -> isStillOwn(plan, volume))
                : Flush.sample(readings);
    }

    /**
     * Whether a planned volume still belongs to the node, although the node does not report it as its own. That happens
     * if the node hangs or has stopped the volume.
     */
    private static boolean isStillOwn(ShutdownPlan plan, Volume volume) {
        return volume.state() != VolumeState.UNOWNED
                && (isPlanned(plan, volume)
                        || plan.notFlushed().stream()
                                .anyMatch(stuck -> stuck.volume().equals(volume.key())));
    }

    private static boolean isPlanned(ShutdownPlan plan, Volume volume) {
        return plan.pools().stream()
                .anyMatch(pool ->
                        pool.vpool().equals(volume.vpool()) && pool.volumes().contains(volume.id()));
    }

    /**
     * Returns the ids of the node's planned volumes and of those that were stuck. The node is asked about each of them,
     * so that a stopped volume is not mistaken for one that has moved.
     */
    static List<String> expectedOn(ShutdownPlan plan, Target target) {
        Stream<String> planned = plan.pools().stream()
                .filter(pool -> pool.node().equals(target.node()))
                .flatMap(pool -> pool.volumes().stream());
        Stream<String> stuck =
                plan.notFlushed().stream().map(volume -> volume.volume().replaceFirst(".*/", ""));
        return Stream.concat(planned, stuck).toList();
    }

    public static Stream<String> volumeKeys(PoolToFlush pool) {
        return pool.volumes().stream().map(volume -> pool.vpool() + "/" + volume);
    }

    /** Returns the vPools to query on each node. */
    static Map<Target, List<VPoolAccess>> pools(ShutdownPlan plan) {
        Map<Target, List<VPoolAccess>> pools = new TreeMap<>();
        for (PoolToFlush pool : plan.pools()) {
            Target target = new Target(plan.cluster(), pool.node());
            pools.computeIfAbsent(target, any -> new ArrayList<>()).add(pool.access());
        }
        return pools;
    }

    /** Returns a failure if a node could not be read or no node could list a vPool. Ignores those left out. */
    public static Optional<Failure> findSilenceFailure(String step, VolumeSample sample, Set<String> leftOut) {
        Map<Target, String> unread = new TreeMap<>(sample.notRead());
        unread.keySet().removeIf(target -> leftOut.contains(target.node()));
        if (!unread.isEmpty()) {
            return Optional.of(FlushSentences.silentNodes(step, unread));
        }
        Set<String> silent = new TreeSet<>(sample.silentPools());
        silent.removeAll(leftOut);
        return silent.isEmpty() ? Optional.empty() : Optional.of(FlushSentences.silentPools(step, silent));
    }

    /**
     * Returns the volumes that are not known to be flushed. They include the volumes that a silent node owned when the
     * plan was made, unless another node has taken them over. A vPool that no node can list is one row.
     */
    static List<DrainRow> rows(ShutdownPlan plan, VolumeSample sample, Set<String> leftOut) {
        Map<String, DrainRow> unknown = new TreeMap<>();
        findVolumesOfSilentNodes(plan, sample).forEach((volume, node) -> {
            if (!leftOut.contains(node) && !leftOut.contains(volume)) {
                unknown.put(volume, row(plan, volume, node, "unknown: node not responding", OptionalLong.empty()));
            }
        });
        List<DrainRow> rows = new ArrayList<>();
        for (Volume volume : sample.unflushedVolumes(leftOut)) {
            if (!unknown.containsKey(volume.key())) {
                String state = FlushSentences.stateText(volume.state());
                rows.add(row(plan, volume.key(), FlushSentences.owner(sample, volume), state, volume.waitingBytes()));
            }
        }
        rows.addAll(unknown.values());
        for (String vpool : new TreeSet<>(sample.silentPools())) {
            String nodes = String.join(", ", failingToList(sample, vpool));
            rows.add(row(plan, vpool, nodes, "the whole vPool: no node can list its volumes", OptionalLong.empty()));
        }
        return rows;
    }

    private static List<String> failingToList(VolumeSample sample, String vpool) {
        return sample.faults().entrySet().stream()
                .filter(node ->
                        node.getValue().stream().anyMatch(fault -> fault.vpool().equals(vpool)))
                .map(node -> node.getKey().node())
                .sorted()
                .toList();
    }

    /**
     * Returns the part of {@code leftOut} that the drain does not wait for. One person can skip the volumes of a node that
     * is off. Those of any other node stay in the drain, where it takes two people to give them up.
     *
     * @param away each storage node that did not list its volumes or is missing from the plan, and whether it is off
     * @param flushed the volumes that this run has seen in the backend
     */
    static Set<String> excused(
            ShutdownPlan plan,
            VolumeSample sample,
            Set<String> leftOut,
            Map<String, Boolean> away,
            Set<String> flushed) {
        boolean isOwnerOff = !away.isEmpty() && !away.containsValue(false);
        Map<String, String> ofSilentNodes = findVolumesOfSilentNodes(plan, sample);
        Set<String> excused = new TreeSet<>(leftOut);
        ofSilentNodes.forEach((volume, node) -> {
            if (!away.getOrDefault(node, false) && !flushed.contains(volume)) {
                excused.removeAll(List.of(node, volume));
            }
        });
        sample.unflushedVolumes(ofSilentNodes.keySet()).stream()
                .filter(volume -> !isOwnerOff
                        || volume.state().local()
                        || volume.state() == VolumeState.UNREACHABLE
                        || isPlanned(plan, volume)
                        || !failingToList(sample, volume.vpool()).isEmpty())
                .map(Volume::key)
                .forEach(excused::remove);
        excused.addAll(plan.leftOut());
        return excused;
    }

    private static DrainRow row(ShutdownPlan plan, String volume, String node, String state, OptionalLong bytes) {
        return DrainRow.ofDisk(volume, node, state, plan.disks().getOrDefault(volume, ""), bytes);
    }

    /**
     * Returns the nodes, vPools and volumes that people have left out. Includes the volumes of silent nodes that were
     * skipped, so that nobody is asked about them again.
     */
    public static Set<String> leftOut(ShutdownPlan plan, VolumeSample sample, Collection<String> byPeople) {
        Set<String> all = new TreeSet<>(byPeople);
        all.addAll(plan.leftOut());
        findVolumesOfSilentNodes(plan, sample).forEach((volume, node) -> {
            if (byPeople.contains(node)) {
                all.add(volume);
            }
        });
        return all;
    }

    /** Maps the planned volumes of silent nodes to their node. Omits volumes that another node has taken over. */
    private static Map<String, String> findVolumesOfSilentNodes(ShutdownPlan plan, VolumeSample sample) {
        Map<String, String> volumes = new TreeMap<>();
        for (PoolToFlush pool : plan.pools()) {
            if (sample.notRead().containsKey(new Target(plan.cluster(), pool.node()))) {
                volumeKeys(pool).forEach(volume -> volumes.put(volume, pool.node()));
            }
        }
        volumes.keySet().removeAll(sample.holders().keySet());
        return volumes;
    }
}
