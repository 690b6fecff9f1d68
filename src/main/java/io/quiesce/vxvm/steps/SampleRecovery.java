package io.quiesce.vxvm.steps;

import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.lease.Leases;
import io.quiesce.steps.Drains;
import io.quiesce.transcript.Transcript;
import io.quiesce.vxvm.Member;
import io.quiesce.vxvm.Recovery;
import io.quiesce.work.Assignment;
import io.quiesce.work.Described;
import io.quiesce.work.Failure;
import io.quiesce.work.Outcome;
import io.quiesce.work.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

@Described(
        name = "Sample recovery",
        text = "Asks every member which volumes are being resynchronised or have to be, and how far each is.",
        parts = Drains.class,
        doneWhen = "drained")
@Component
final class SampleRecovery implements Step {

    private final Leases leases;
    private final Inventory inventory;
    private final ClusterMembers members;
    private final LeaveSteps steps;
    private final Drains drains;
    private final Transcript transcript;

    SampleRecovery(
            Leases leases,
            Inventory inventory,
            ClusterMembers members,
            LeaveSteps steps,
            Drains drains,
            Transcript transcript) {
        this.leases = leases;
        this.inventory = inventory;
        this.members = members;
        this.steps = steps;
        this.drains = drains;
        this.transcript = transcript;
    }

    @Override
    public Outcome run(Assignment assignment) {
        String name = leases.ofRun(assignment.rootId()).cluster();
        Optional<Cluster> cluster = inventory.cluster(name);
        return cluster.isPresent() ? sample(assignment, cluster.get()) : clusterIsGone(assignment, name);
    }

    /** Fails instead of throwing, so that the operator can go on. A run past the point of no return cannot abort. */
    private Outcome clusterIsGone(Assignment assignment, String cluster) {
        steps.recordFailedStep(assignment.rootId(), name());
        return Outcome.failed(Failure.of(
                name(), "The inventory has no cluster %s any more, so no member can be asked.".formatted(cluster)));
    }

    private Outcome sample(Assignment assignment, Cluster cluster) {
        List<String> nodes = cluster.nodes().stream().map(Node::name).toList();
        Map<String, Reading<Member>> looks = members.lookAtAll(cluster.name(), assignment.runner());
        Recovery recovery = Recovery.of(looks);
        if (recovery.volumes().isEmpty() && !recovery.isWhole(nodes)) {
            String silent = recovery.silentNodes().isEmpty()
                    ? nodes.get(0)
                    : recovery.silentNodes().keySet().iterator().next();
            return steps.round(this, assignment, new Target(cluster.name(), silent))
                    .disturbed("No member of %s says what has to be resynchronised: %s."
                            .formatted(cluster.name(), reasonsByNode(recovery.silentNodes())));
        }
        if (recovery.volumes().isEmpty()) {
            transcript.note(
                    assignment.rootId(),
                    recovery.silentNodes().isEmpty()
                            ? "No volume of %s has to be resynchronised any more".formatted(cluster.name())
                            : "No member of %s has anything to resynchronise any more; not asked: %s"
                                    .formatted(cluster.name(), reasonsByNode(recovery.silentNodes())));
        }
        return drains.sampledWithProgress(assignment, "recovery", "volumes", RecoveryRows.of(recovery));
    }

    private static String reasonsByNode(Map<String, String> silent) {
        return new TreeMap<>(silent)
                .entrySet().stream()
                        .map(node -> node.getKey() + ": " + node.getValue())
                        .collect(Collectors.joining("; "));
    }
}
