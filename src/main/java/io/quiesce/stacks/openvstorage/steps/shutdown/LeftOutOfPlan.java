package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.plan.ShutdownCode;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.steps.support.LeaveOut;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** States the consequences of leaving nodes or vPools out of a shutdown. Pure. */
final class LeftOutOfPlan {

    private LeftOutOfPlan() {}

    /**
     * Replaces the findings about left-out nodes and vPools with the cost of leaving them out. Their problems must not
     * block the shutdown of the other nodes.
     *
     * @param whole the plan with nothing left out
     * @param vpools the names of the cluster's vPools
     */
    static List<Finding> findings(ShutdownPlan whole, List<Finding> found, Set<String> vpools, Set<String> leftOut) {
        List<Finding> findings = new ArrayList<>(found);
        findings.removeIf(finding -> leftOut.contains(finding.subject()));
        for (String name : new TreeSet<>(leftOut)) {
            if (vpools.contains(name)) {
                findings.add(costOfVPool(whole, name));
            } else {
                costOfNode(whole, name).ifPresent(findings::add);
            }
        }
        return findings.stream().sorted().toList();
    }

    private static Finding costOfVPool(ShutdownPlan whole, String vpool) {
        long volumes = whole.pools().stream()
                .filter(pool -> pool.vpool().equals(vpool))
                .flatMap(pool -> pool.volumes().stream())
                .distinct()
                .count();
        return Finding.needsConsent(vpool, VPoolCode.LEFT_OUT, volumes).withKind(LeaveOut.NOT_FLUSHED);
    }

    private static Optional<Finding> costOfNode(ShutdownPlan whole, String node) {
        long machines = whole.machines().stream()
                .filter(machine -> machine.node().equals(node))
                .count();
        long volumes = whole.pools().stream()
                .filter(pool -> pool.node().equals(node))
                .mapToLong(pool -> pool.volumes().size())
                .sum();
        if (machines + volumes == 0) {
            return Optional.empty();
        }
        return Optional.of(
                volumes == 0
                        ? Finding.needsConsent(node, ShutdownCode.VMS_LEFT_OUT, machines, volumes)
                                .withKind("left out")
                        : Finding.needsConsent(node, ShutdownCode.VOLUMES_LEFT_OUT, machines, volumes)
                                .withKind(LeaveOut.NOT_FLUSHED));
    }
}
