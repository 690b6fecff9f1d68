package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.run.finalcheck.Intent;
import io.quiesce.run.finalcheck.Services;
import io.quiesce.run.finalcheck.Services.Placement;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.StatusResults;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.restart.RestartCode;
import io.quiesce.stacks.openvstorage.restart.RestartComparison;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.finalcheck.StackSnapshots;
import io.quiesce.steps.support.RecordPerRun;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Adds the virtual machines and the read-only part of the health check to the final check. */
@Component
final class OpenVStorageSnapshots implements StackSnapshots {

    private final ChangesInEffect changes;
    private final Decisions decisions;
    private final RecordPerRun<HealthRecord> health;

    OpenVStorageSnapshots(ChangesInEffect changes, Decisions decisions, RecordPerRun<HealthRecord> health) {
        this.changes = changes;
        this.decisions = decisions;
        this.health = health;
    }

    @Override
    public Stack stack() {
        return OpenVStorage.STACK;
    }

    @Override
    public Snapshot take(StepContext context, List<String> answering) {
        Cluster cluster = context.cluster();
        List<Target> nodes = Target.listOf(cluster.name(), answering);
        NodeExaminer examiner = new NodeExaminer(context.runner(), context.clock());
        ClusterAnswers answers = new ClusterAnswers(
                cluster, context.fanOut().runOnEach(nodes, node -> examiner.probe(node, cluster.vpools())));
        VirtualMachines libvirt = new VirtualMachines(context.runner());
        Map<Target, Reading<MachineListing>> listings =
                context.fanOut().runOnEach(nodes, node -> Reading.readable(() -> libvirt.list(node)));
        changes.closeGuests(context, listings);
        changes.noteVolumes(context, answers.volumeSample());

        Map<String, Reading<List<String>>> guests = new TreeMap<>();
        listings.forEach((target, listing) -> guests.put(target.node(), listing.map(OpenVStorageSnapshots::running)));
        return new Snapshot(
                List.of(Services.of(
                        RestartComparison.GUEST,
                        Placement.MOVABLE,
                        "Start the stopped virtual machines with virsh start.",
                        guests)),
                List.of(new StatusResults(answers, false, new Remedy(CheckEnvironment.HEALTH_CHECK, null))
                        .asOneCheck()));
    }

    private static List<String> running(MachineListing listing) {
        return listing.machines().stream()
                .filter(machine -> machine.state().runs())
                .map(VirtualMachine::name)
                .toList();
    }

    /**
     * Tells the final check which losses are intended: nodes that a restart leaves off, and problems that a person has
     * accepted. If such a node is on after all, its stopped guests are not excused.
     */
    @Override
    public Intent intent(StepContext context, RunPurpose purpose, List<Finding> findings, Snapshot after) {
        Set<String> leftOff = findings.stream()
                .filter(finding -> RestartCode.LEFT_ALONE.id().equals(finding.code()))
                .map(Finding::subject)
                .filter(node -> !after.hosts().contains(node))
                .collect(Collectors.toSet());
        boolean hasAccepted = decisions
                .findLatest(context.runId(), decision -> decision.is("accept"))
                .isPresent();
        Set<String> accepted = hasAccepted
                ? health.find(context.runId()).problems().stream()
                        .map(Problem::key)
                        .collect(Collectors.toSet())
                : Set.of();
        return new Intent(leftOff, accepted, Set.of());
    }
}
