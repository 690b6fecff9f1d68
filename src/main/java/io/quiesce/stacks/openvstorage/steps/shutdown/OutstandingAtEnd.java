package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.Sample;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.steps.drain.DrainRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the outstanding items at the end of a shutdown or a single-node stop. Pure.
 *
 * @param plan the approved plan
 * @param record the record of what the run found and did
 * @param notFlushed the nodes, vPools and volumes (as {@code vpool/id}) that people skipped during the flush
 * @param notDeleted volumes whose snapshots people left behind
 */
record OutstandingAtEnd(ShutdownPlan plan, ShutdownRecord record, Set<String> notFlushed, Set<String> notDeleted) {

    OutstandingAtEnd {
        notFlushed = Set.copyOf(notFlushed);
        notDeleted = Set.copyOf(notDeleted);
    }

    /**
     * @param isAnyNodeOff whether any node was asked to power off; unflushed data is safe while its node stays on
     * @param flush the last sample of the flush; empty if there was none
     * @param rest the unflushed volumes stored with that sample, with their sizes; may be incomplete
     */
    List<OutstandingItem> all(boolean isAnyNodeOff, Optional<Sample> flush, List<DrainRow> rest) {
        List<OutstandingItem> outstandingItems = new ArrayList<>();
        if (isAnyNodeOff) {
            unflushed(flush, rest).ifPresent(outstandingItems::add);
        }
        OutstandingItem.of(OutstandingKind.NODES_ON, nodesLeftOn()).ifPresent(outstandingItems::add);
        Stream<String> snapshots = record.flushed()
                ? volumes()
                : Stream.concat(notDeleted.stream(), volumesOfSkippedNodes()).distinct();
        OutstandingItem.of(OutstandingKind.SNAPSHOTS, snapshots.map(this::label).toList())
                .ifPresent(outstandingItems::add);
        return outstandingItems;
    }

    /** These volumes may still have a snapshot, which their node made before it stopped answering. */
    private Stream<String> volumesOfSkippedNodes() {
        return plan.pools().stream()
                .filter(pool -> notFlushed.contains(pool.node()))
                .flatMap(PlannedFlush::volumeKeys);
    }

    private Optional<OutstandingItem> unflushed(Optional<Sample> flush, List<DrainRow> rest) {
        Map<String, String> sizes = new TreeMap<>();
        rest.forEach(row -> sizes.put(row.what(), row.left()));
        Set<String> named = unflushedVolumes(flush, rest);
        int unnamed = (int) Math.max(0, flush.map(Sample::left).orElse(0L) - rest.size());
        List<String> labels =
                named.stream().map(key -> labelWithSize(key, sizes)).toList();
        return named.isEmpty()
                ? Optional.empty()
                : Optional.of(new OutstandingItem(OutstandingKind.UNFLUSHED, named.size() + unnamed, labels));
    }

    private Set<String> unflushedVolumes(Optional<Sample> flush, List<DrainRow> rest) {
        Set<String> named = new TreeSet<>(
                flush.isPresent()
                        ? rest.stream().map(DrainRow::what).toList()
                        : volumes().toList());
        // the row of a skipped vPool stands for its volumes
        plan.pools().forEach(pool -> named.remove(pool.vpool()));
        plan.pools().stream()
                .filter(pool -> notFlushed.contains(pool.vpool()) || notFlushed.contains(pool.node()))
                .flatMap(PlannedFlush::volumeKeys)
                .forEach(named::add);
        volumes().filter(notFlushed::contains).forEach(named::add);
        return named;
    }

    /** Groups by node what was not flushed, including what a person left out at the start. See {@link #all}. */
    List<UnflushedWrites> unflushedByNode(Optional<Sample> flush, List<DrainRow> rest) {
        Set<String> keys = unflushedVolumes(flush, rest);
        if (flush.map(Sample::left).orElse(0L) > rest.size()) {
            // the sample does not name them all
            volumes().forEach(keys::add);
        }
        plan.leftOut().stream().filter(name -> name.contains("/")).forEach(keys::add);
        Map<String, String> owners = plan.owners();
        Map<String, Long> bytes = new HashMap<>();
        for (DrainRow row : rest) {
            bytes.put(row.what(), Objects.requireNonNullElse(row.bytes(), 0L));
            if (plan.pools().stream().anyMatch(pool -> pool.node().equals(row.node()))) {
                owners.put(row.what(), row.node());
            }
        }
        List<UnflushedWrites> byNode = new ArrayList<>();
        keys.stream()
                .collect(Collectors.groupingBy(key -> owners.getOrDefault(key, ""), TreeMap::new, Collectors.toList()))
                .forEach((node, its) -> byNode.add(new UnflushedWrites(
                        node,
                        its,
                        its.stream()
                                .map(key -> plan.disks().getOrDefault(key, key))
                                .toList(),
                        // give no total if a size is unknown, because it would not be an upper bound
                        its.stream().allMatch(key -> bytes.getOrDefault(key, 0L) > 0)
                                ? its.stream()
                                        .mapToLong(key -> bytes.getOrDefault(key, 0L))
                                        .sum()
                                : 0)));
        return byNode;
    }

    /** Names a volume for people, such as {@code web01.raw of web01 (vpool1/1f2e)}. */
    private String label(String volume) {
        String disk = plan.disks().get(volume);
        return disk == null ? volume : "%s (%s)".formatted(disk, volume);
    }

    private String labelWithSize(String volume, Map<String, String> sizes) {
        String size = sizes.get(volume);
        return size == null || size.isEmpty() || size.equals(DrainRow.UNKNOWN_SIZE)
                ? label(volume)
                : label(volume) + ", " + size;
    }

    private Stream<String> volumes() {
        return Stream.concat(
                        plan.pools().stream().flatMap(PlannedFlush::volumeKeys),
                        plan.notFlushed().stream().map(ShutdownPlan.Unflushed::volume))
                .distinct();
    }

    /**
     * Returns the planned nodes that are still on. If no roles are recorded, the run was abandoned before the power-off
     * began, and its nodes do not count as outstanding.
     */
    private List<String> nodesLeftOn() {
        return record.roles().isEmpty()
                ? List.of()
                : Stream.of(plan.extras(), plan.masters(), plan.backends())
                        .flatMap(List::stream)
                        .map(NodeToPowerOff::node)
                        .filter(node -> !record.isStopped(node))
                        .toList();
    }
}
