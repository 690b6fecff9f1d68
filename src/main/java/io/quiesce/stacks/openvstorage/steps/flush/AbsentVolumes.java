package io.quiesce.stacks.openvstorage.steps.flush;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.UnflushedWrites;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.steps.support.Sighting.Away;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volumes without an answering owner that a shutdown need not wait for, by {@code vpool/id}. Pure.
 *
 * @param flushed those that were flushed when their node went off and cannot have run since, each with that node
 * @param unverified those that a shutdown on battery skips under the policy {@code go-on}, each with its likely owner,
 *     or an empty string if that is unknown
 */
public record AbsentVolumes(Map<String, String> flushed, Map<String, String> unverified) {

    static final AbsentVolumes NONE = new AbsentVolumes(Map.of(), Map.of());

    /**
     * @param volumes the volumes that no node claims, and that this run has never seen with an owner
     * @param remembered the node of each volume that was flushed when that node went off
     * @param away the storage nodes that could not list their volumes
     */
    static AbsentVolumes judge(
            List<String> volumes, Map<String, String> remembered, Map<String, Away> away, boolean goesOn) {
        Map<String, String> flushed = new TreeMap<>();
        Map<String, String> unverified = new TreeMap<>();
        List<String> crashed = away.keySet().stream()
                .filter(node -> away.get(node) == Away.PROVED_OFF)
                .toList();
        boolean isWaitingUseless = !away.isEmpty() && !away.containsValue(Away.MAY_RUN);
        for (String volume : volumes) {
            String node = Optional.ofNullable(remembered.get(volume))
                    .map(owner -> mayHaveFailedOver(owner, away) ? "" : owner)
                    .orElse(crashed.size() == 1 ? crashed.get(0) : "");
            if (away.get(node) == Away.SHUT_DOWN) {
                flushed.put(volume, node);
            } else if (goesOn && isWaitingUseless) {
                unverified.put(volume, node);
            }
        }
        return new AbsentVolumes(flushed, unverified);
    }

    /** Another node that went away without a flush may have taken the volume over, and written to it. */
    private static boolean mayHaveFailedOver(String owner, Map<String, Away> away) {
        return away.entrySet().stream()
                .filter(other -> !other.getKey().equals(owner))
                .anyMatch(other -> other.getValue() == Away.PROVED_OFF || other.getValue() == Away.MAY_RUN);
    }

    /** Returns the volumes whose last owner was lost during the run and is still silent, unless they have failed over. */
    static Set<String> findOnLostNodes(VolumeSample sample, Map<String, String> owners, Set<String> lost) {
        Set<String> silent = sample.notRead().keySet().stream()
                .map(Target::node)
                .filter(lost::contains)
                .collect(Collectors.toSet());
        return sample.withoutOwner().stream()
                .filter(volume -> silent.contains(owners.get(volume)))
                .collect(Collectors.toSet());
    }

    public Set<String> keys() {
        return Stream.concat(flushed.keySet().stream(), unverified.keySet().stream())
                .collect(Collectors.toSet());
    }

    public List<Finding> findings(ShutdownPlan plan) {
        List<Finding> findings = new ArrayList<>();
        UnflushedWrites.byNode(flushed, plan.disks())
                .forEach(its -> findings.add(Finding.informs(its.node(), ShutdownCode.FLUSHED_BEFORE, its.disks())));
        UnflushedWrites.byNode(unverified, plan.disks())
                .forEach(its -> findings.add(Finding.needsConsent(
                        its.node().isEmpty() ? plan.cluster() : its.node(), ShutdownCode.UNVERIFIED, its.disks())));
        return findings;
    }
}
