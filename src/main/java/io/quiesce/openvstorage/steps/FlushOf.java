package io.quiesce.openvstorage.steps;

import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.Flush;
import io.quiesce.openvstorage.ShutdownPlan;
import io.quiesce.openvstorage.Volume;
import io.quiesce.openvstorage.VolumeState;
import io.quiesce.openvstorage.Volumes.Access;
import io.quiesce.openvstorage.Volumes.Seen;
import io.quiesce.plan.Naming;
import io.quiesce.steps.Drains;
import io.quiesce.steps.Failures;
import io.quiesce.work.Failure;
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
import java.util.stream.Collectors;

/** One phase of a flush on all nodes that serve a vPool, at the same time. */
final class FlushOf {

    private FlushOf() {}

    /**
     * Runs the phase. If no node of the plan serves a vPool, the sample is empty, which is not an error. For a
     * single-server plan, the sample holds only the volumes that this server owns.
     */
    static Flush.Sample over(ShutdownPlan plan, FanOut fanOut, BiFunction<Target, List<Access>, Reading<Seen>> phase) {
        Map<Target, List<Access>> pools = pools(plan);
        Map<Target, Reading<Seen>> readings = pools.isEmpty()
                ? Map.of()
                : fanOut.over(pools.keySet(), target -> phase.apply(target, pools.getOrDefault(target, List.of())));
        return plan.ofOneServer() ? Flush.ownOnly(readings) : Flush.sample(readings);
    }

    /** Returns the vPools to query on each node. */
    private static Map<Target, List<Access>> pools(ShutdownPlan plan) {
        Map<Target, List<Access>> pools = new TreeMap<>();
        plan.pools().forEach(pool -> pools.computeIfAbsent(
                        new Target(plan.cluster(), pool.node()), target -> new ArrayList<>())
                .add(pool.access()));
        return pools;
    }

    /** Returns a failure if a node could not be read or no node could list a vPool. Ignores those left out. */
    static Optional<Failure> silence(String step, Flush.Sample sample, Set<String> leftOut) {
        Map<Target, String> why = new TreeMap<>(sample.notRead());
        why.keySet().removeIf(target -> leftOut.contains(target.node()));
        if (!why.isEmpty()) {
            return Optional.of(Failures.onNodes(
                    step, why, "The volumes that only these nodes own are not flushed, whatever they hold."));
        }
        Set<String> silent = new TreeSet<>(sample.silentPools());
        silent.removeAll(leftOut);
        if (!silent.isEmpty()) {
            return Optional.of(new Failure(
                    step,
                    "",
                    "",
                    "",
                    "No node could list the volumes of " + String.join(", ", silent) + ".",
                    "Nothing of these vPools is flushed, whatever they hold.",
                    List.copyOf(silent)));
        }
        return Optional.empty();
    }

    /** Returns the failure for volumes that will not be flushed by waiting. */
    static Failure stuck(String step, ShutdownPlan plan, Flush.Sample sample, List<Volume> volumes) {
        String text = listed(plan, sample, volumes);
        return new Failure(
                step,
                "",
                "",
                "",
                Naming.counted(volumes.size(), "volume") + " cannot be flushed as things stand: " + text + ".",
                "These volumes are not flushed. What was written to them last stays on the node that owned them.",
                volumes.stream().map(Volume::key).toList());
    }

    /** Returns the failure for volumes whose snapshot is not known to be deleted. */
    static Failure undeleted(String step, ShutdownPlan plan, Flush.Sample sample, List<Volume> volumes) {
        return new Failure(
                step,
                "",
                "",
                "",
                "The snapshot of this run could not be deleted on %s: %s."
                        .formatted(Naming.counted(volumes.size(), "volume"), listed(plan, sample, volumes)),
                "The snapshot may stay on these volumes until somebody deletes it.",
                volumes.stream().map(Volume::key).toList());
    }

    private static String listed(ShutdownPlan plan, Flush.Sample sample, List<Volume> volumes) {
        return volumes.stream()
                .limit(20)
                .map(volume -> called(plan, volume) + " on " + node(sample, volume) + ": "
                        + volume.state().word()
                        + volume.why().map(why -> " (" + why + ")").orElse(""))
                .collect(Collectors.joining("; "));
    }

    private static String called(ShutdownPlan plan, Volume volume) {
        String disk = plan.disks().get(volume.key());
        return disk == null ? volume.key() : "%s, %s,".formatted(disk, volume.key());
    }

    /**
     * Returns the volumes that are not known to be flushed. They include the volumes that a silent node owned when the
     * plan was made, unless another node has taken them over.
     */
    static List<Drains.Row> rows(ShutdownPlan plan, Flush.Sample sample, Set<String> leftOut) {
        Map<String, Drains.Row> unknown = new TreeMap<>();
        ofSilentNodes(plan, sample).forEach((volume, node) -> {
            if (!leftOut.contains(node) && !leftOut.contains(volume)) {
                unknown.put(
                        volume, row(plan, volume, node, "not known: its node does not answer", OptionalLong.empty()));
            }
        });
        List<Drains.Row> rows = new ArrayList<>();
        for (Volume volume : sample.left(leftOut)) {
            if (!unknown.containsKey(volume.key())) {
                rows.add(row(plan, volume.key(), node(sample, volume), plain(volume.state()), volume.waitingBytes()));
            }
        }
        rows.addAll(unknown.values());
        return rows;
    }

    private static Drains.Row row(ShutdownPlan plan, String volume, String node, String state, OptionalLong bytes) {
        return Drains.Row.ofDisk(volume, node, state, plan.disks().getOrDefault(volume, ""), bytes);
    }

    /** Returns all that people left out. Adds the volumes of skipped silent nodes, to avoid a second question. */
    static Set<String> leftOut(ShutdownPlan plan, Flush.Sample sample, Collection<String> byPeople) {
        Set<String> all = new TreeSet<>(byPeople);
        all.addAll(plan.leftOut());
        ofSilentNodes(plan, sample).forEach((volume, node) -> {
            if (byPeople.contains(node)) {
                all.add(volume);
            }
        });
        return all;
    }

    /** Maps the planned volumes of silent nodes to their node. Omits volumes that another node has taken over. */
    private static Map<String, String> ofSilentNodes(ShutdownPlan plan, Flush.Sample sample) {
        Map<String, String> volumes = new TreeMap<>();
        for (ShutdownPlan.Pool pool : plan.pools()) {
            if (sample.notRead().containsKey(new Target(plan.cluster(), pool.node()))) {
                pool.volumes().forEach(volume -> volumes.put(pool.vpool() + "/" + volume, pool.node()));
            }
        }
        volumes.keySet().removeAll(sample.holders().keySet());
        return volumes;
    }

    /** Describes the progress of the nodes that answer. The sentence is added to the failure about silent nodes. */
    static String others(Flush.Sample sample, Set<String> leftOut) {
        long left = sample.left(leftOut).stream()
                .filter(volume -> sample.holders().containsKey(volume.key()))
                .count();
        return left == 0
                ? "All volumes of the nodes that answer are in the backend."
                : "The nodes that answer go on with their flush: %s %s not in the backend yet."
                        .formatted(Naming.counted(left, "volume"), Naming.verb(left, "is", "are"));
    }

    /** Words the state for the operator who waits for the flush. */
    private static String plain(VolumeState state) {
        return switch (state) {
            case BEGUN, PENDING -> "on its way to the backend";
            case RETRY -> "waits for an earlier snapshot";
            case PRESENT, MISSING -> "no snapshot yet";
            default -> state.word();
        };
    }

    private static String node(Flush.Sample sample, Volume volume) {
        Target holder = sample.holders().get(volume.key());
        return holder == null ? volume.owner().orElse("unknown owner") : holder.node();
    }
}
