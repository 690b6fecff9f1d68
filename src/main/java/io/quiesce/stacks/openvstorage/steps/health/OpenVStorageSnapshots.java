package io.quiesce.stacks.openvstorage.steps.health;

import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Remedy;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Stack;
import io.quiesce.run.finalcheck.Intent;
import io.quiesce.run.finalcheck.Services;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Services.Placement;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.StatusResults;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.plan.RestartCode;
import io.quiesce.stacks.openvstorage.plan.RestartComparison;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.LastShutdown;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.finalcheck.StackSnapshots;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Adds the virtual machines and the read-only part of the health check to the final check. */
@Component
record OpenVStorageSnapshots(ChangesInEffect changes, LastShutdown lastShutdown, ShutdownRecords records)
        implements StackSnapshots {

    @Override
    public Stack stack() {
        return OpenVStorage.STACK;
    }

    @Override
    public Snapshot take(Run run, List<String> answering) {
        Cluster cluster = run.cluster();
        List<Target> nodes = Target.listOf(cluster.name(), answering);
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        ClusterAnswers answers =
                new ClusterAnswers(cluster, run.nodes(nodes).ask(node -> examiner.probe(node, cluster.vpools())));
        VirtualMachines libvirt = new VirtualMachines(run.runner());
        Map<Target, Reading<MachineListing>> listings = run.nodes(nodes).read(libvirt::list);
        ChangesInEffect.closeGuests(run, listings);
        changes.noteVolumes(run, answers.volumeSample());

        Map<String, Reading<List<String>>> guests = new TreeMap<>();
        listings.forEach((target, listing) -> guests.put(target.node(), listing.map(OpenVStorageSnapshots::running)));
        return new Snapshot(
                List.of(Services.of(
                        RestartComparison.GUEST,
                        Placement.MOVABLE,
                        "Start the stopped virtual machines with virsh start, unless a copy of them runs.",
                        guests)),
                List.of(new StatusResults(
                                answers,
                                false,
                                new Remedy(CheckEnvironment.HEALTH_CHECK, null),
                                lastShutdown.findDiskNames(cluster.name()))
                        .asOneCheck()),
                alarms(new GuestCopies(listings, List.of(), cluster.vpools())));
    }

    /** A guest whose disks are unknown may be a copy of every other, so one such pair stands for all. */
    private static List<Compared> alarms(GuestCopies copies) {
        List<Copy> pairs = copies.findRunningTwice();
        return Stream.concat(
                        pairs.stream().filter(Copy::isCertain),
                        pairs.stream().filter(copy -> !copy.isCertain()).limit(1))
                .map(OpenVStorageSnapshots::asAlarm)
                .toList();
    }

    /** The row names no node, so that accepting a difference on either node does not hide it. */
    private static Compared asAlarm(Copy copy) {
        boolean isKnown = copy.isCertain();
        String name = copy.guest().name();
        String state = "on %s, while %s".formatted(copy.guest().node(), copy.phrase());
        return new Compared(
                RestartComparison.GUEST,
                name,
                "",
                "",
                state,
                isKnown ? Verdict.lost : Verdict.unknown,
                "%s %s %s twice (%s)".formatted(RestartComparison.GUEST, name, isKnown ? "runs" : "may run", state),
                isKnown
                        ? "Stop one of the two copies at once, and check their disks."
                        : "Compare their disks with virsh domblklist.");
    }

    private static List<String> running(MachineListing listing) {
        return listing.machines().stream()
                .filter(machine -> machine.state().runs())
                .map(VirtualMachine::name)
                .toList();
    }

    /**
     * Tells the final check which losses are intended: the guests of OpenStack, problems that a person has accepted, and
     * nodes that a restart leaves off. If such a node is on after all, its stopped guests are not excused.
     */
    @Override
    public Intent intent(Run run, RunPurpose purpose, List<Finding> findings, Snapshot after) {
        Set<String> leftOff = findings.stream()
                .filter(finding -> RestartCode.LEFT_ALONE.id().equals(finding.code()))
                .map(Finding::subject)
                .filter(node -> !after.hosts().contains(node))
                .collect(Collectors.toSet());
        boolean hasAccepted =
                run.decisions().findLatest(decision -> decision.is("accept")).isPresent();
        Set<String> accepted = hasAccepted
                ? run.memory().get(HealthRecord.MEMO).problems().stream()
                        .map(Problem::key)
                        .collect(Collectors.toSet())
                : Set.of();
        Set<Instance> ofOpenStack = Stream.concat(
                        findings.stream(),
                        CopyCode.findOfOpenStack(
                                records.lastSeenGuests(run.cluster().name()))
                                .stream())
                .filter(finding -> CopyCode.LEFT_TO_OPENSTACK.id().equals(finding.code()))
                .flatMap(note -> note.values().getOrDefault("vms", List.of()).stream()
                        .map(name -> new Instance(name, note.subject())))
                .collect(Collectors.toSet());
        return new Intent(leftOff, accepted, ofOpenStack);
    }
}
