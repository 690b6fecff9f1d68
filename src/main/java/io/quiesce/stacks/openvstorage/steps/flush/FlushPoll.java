package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.plan.FlushProof;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The result of one poll of a flush, as input for its result table.
 *
 * @param disks the names of the volumes, by {@code vpool/id}
 * @param owners the last known node of each volume
 * @param unseen the volumes that need a flush even if the sample lacks them
 * @param isCovered accepts the volumes whose snapshot covers all writes that are at stake
 */
record FlushPoll(
        String snapshot,
        VolumeSample sample,
        Map<String, String> disks,
        Map<String, String> owners,
        Set<String> unseen,
        Predicate<String> isCovered) {

    /** Keeps only the volumes that a shutdown left unflushed, and judges each as {@link FlushProof} does. */
    static FlushPoll ofRestart(String snapshot, List<UnflushedWrites> unflushed, VolumeSample sample) {
        Map<String, String> owners = new HashMap<>();
        Map<String, String> disks = new HashMap<>();
        Set<String> doubted = new HashSet<>();
        for (UnflushedWrites data : unflushed) {
            doubted.addAll(FlushProof.doubts(data, sample).keySet());
            for (int i = 0; i < data.volumes().size(); i++) {
                owners.put(data.volumes().get(i), data.node());
                // merging the lists of several runs drops duplicate names, so names and volumes may no longer line up
                if (data.disks().size() == data.volumes().size()) {
                    disks.put(data.volumes().get(i), data.disks().get(i));
                }
            }
        }
        Set<String> others = sample.volumes().stream()
                .map(Volume::key)
                .filter(key -> !owners.containsKey(key))
                .collect(Collectors.toSet());
        return new FlushPoll(snapshot, sample.without(others), disks, owners, doubted, key -> !doubted.contains(key));
    }

    /** Returns the volumes that their node could not list. Any other volume that a sample lacks is deleted or moved. */
    static Set<String> findUnlisted(Map<String, String> owners, VolumeSample sample) {
        Set<String> unlisted = new HashSet<>();
        Set<String> silent =
                sample.notRead().keySet().stream().map(Target::node).collect(Collectors.toSet());
        owners.forEach((volume, node) -> {
            boolean hasFault = sample.faults().entrySet().stream()
                    .filter(faults -> faults.getKey().node().equals(node))
                    .flatMap(faults -> faults.getValue().stream())
                    .anyMatch(fault -> volume.startsWith(fault.vpool() + "/"));
            if (hasFault || silent.contains(node)) {
                unlisted.add(volume);
            }
        });
        return unlisted;
    }
}
