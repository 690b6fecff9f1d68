package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.plan.Clients;
import io.quiesce.stacks.openvstorage.plan.NodeStopCode;
import io.quiesce.stacks.openvstorage.plan.NodeStopObstacles;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.RebootFindings;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.plan.VPoolCode;
import io.quiesce.stacks.openvstorage.steps.flush.AbsentOwners;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.state.SecondFlushState;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownMemo;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.steps.support.StopObstacles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Checks again, just before a disruption, whether the other nodes can do without one node. */
@Component
public final class LiveObstacles {

    private static final Set<String> WRITERS = Set.of(
            NodeStopCode.GUEST_USES_VOLUMES.id(),
            NodeStopCode.NODE_USES_STORAGE.id(),
            VPoolCode.OUTSIDE_CLIENTS.id(),
            VPoolCode.LOCAL_CLIENTS.id());

    private final EnvironmentProbe probe;
    private final AbsentOwners absentOwners;

    LiveObstacles(EnvironmentProbe probe, AbsentOwners absentOwners) {
        this.probe = probe;
        this.absentOwners = absentOwners;
    }

    /**
     * Probes the cluster. Also marks a second flush as due if the first has begun and the storage of the node is still
     * in use from elsewhere.
     */
    public StopObstacles find(Run run, Collection<Target> going) {
        if (going.size() != 1) {
            List<String> nodes = Target.names(going);
            return new StopObstacles(List.of(Finding.blocks(run.cluster().name(), NodeStopCode.ONE_AT_A_TIME, nodes)));
        }
        Target nodeToStop = going.iterator().next();
        PreflightReadings preflight = absentOwners.addFlushed(run, probe.probeAll(run.cluster(), run));
        return new StopObstacles(findings(run, nodeToStop, preflight), preflight.unreadable());
    }

    private List<Finding> findings(Run run, Target nodeToStop, PreflightReadings preflight) {
        QuorumVerdict quorum = MasterCount.checkQuorumWithout(nodeToStop, preflight);
        if (!(run.approvedPlan() instanceof ShutdownPreflightResult preflightResult)) {
            // keep only what blocks: a plan of another kind has no such warnings, so nobody could have accepted them
            return NodeStopObstacles.find(preflight, nodeToStop, quorum, Set.of()).stream()
                    .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                    .toList();
        }
        List<Finding> findings = new ArrayList<>(
                NodeStopObstacles.find(preflight, nodeToStop, quorum, volumesOf(nodeToStop, preflightResult.plan())));
        findings.addAll(new Clients(preflight, Clients.keys(preflightResult.findings())).find(List.of(nodeToStop)));
        if (findings.stream().map(Finding::code).anyMatch(WRITERS::contains)
                && !run.transcript().samples(SampleFlush.DRAIN).isEmpty()) {
            ShutdownMemo.change(run, record -> record.withSecondFlush(SecondFlushState.DUE));
        }
        if (preflightResult.reboot() != null) {
            findings.addAll(new RebootFindings(preflight, nodeToStop).faultsOfOthers());
        }
        return findings.stream().distinct().toList();
    }

    /** Returns a finding for each guest on the staying nodes that uses a volume of a node that goes off. */
    List<Finding> guestsOn(Set<String> staying, Run run, ShutdownPlan plan, Collection<Target> going) {
        PreflightReadings preflight = probe.probeAll(run.cluster(), run);
        return going.stream()
                .flatMap(nodeToStop -> NodeStopObstacles.find(
                        preflight,
                        nodeToStop,
                        MasterCount.checkQuorumWithout(nodeToStop, preflight),
                        volumesOf(nodeToStop, plan))
                        .stream())
                .filter(finding -> NodeStopCode.GUEST_USES_VOLUMES.id().equals(finding.code()))
                .filter(finding -> staying.containsAll(finding.values().getOrDefault("node", List.of())))
                .toList();
    }

    private static Set<String> volumesOf(Target nodeToStop, ShutdownPlan plan) {
        return plan.pools().stream()
                .filter(pool -> pool.node().equals(nodeToStop.node()))
                .flatMap(PlannedFlush::volumeKeys)
                .collect(Collectors.toSet());
    }
}
