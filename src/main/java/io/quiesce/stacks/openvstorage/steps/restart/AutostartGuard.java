package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.steps.state.OpenVStorageFailureReason;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.support.Failures;
import io.quiesce.steps.support.PresenceProbe;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Keeps a node off if libvirt would start a second copy of a guest when it boots, unless two people have decided
 * otherwise. It knows a node's guests from the plan of the run that shut it down.
 */
@Component
record AutostartGuard(ShutdownRecords records, NewPlans plans, PresenceProbe presence) implements DecisionRule {
    private static final String POWER_ON = "power-on";
    private static final Set<String> PHASE =
            Set.of(Step.beanOf(SwitchOnNodes.class), Step.beanOf(LookForNodes.class), Step.beanOf(ForceOffNodes.class));

    /** Returns the guests that libvirt starts at the boot of those of these nodes that a run has shut down. */
    List<MachineToStop> findGuests(String cluster, Collection<String> nodes) {
        return records.findStoppingRuns(cluster).entrySet().stream()
                .filter(stop -> nodes.contains(stop.getKey()))
                .flatMap(stop -> plans.findLatest(stop.getValue(), ShutdownPreflightResult.class).stream()
                        .flatMap(plan -> plan.startedAtBootOf(stop.getKey()).stream()))
                .toList();
    }

    /** Returns those of these nodes that must stay off, each with the copies that run. */
    Map<Target, List<Copy>> findHeld(Run run, Collection<Target> nodes) {
        String cluster = run.cluster().name();
        Set<String> forced = run.decisions().objects(decision -> decision.isConfirmed(POWER_ON));
        List<MachineToStop> guests = findGuests(
                cluster,
                nodes.stream()
                        .map(Target::node)
                        .filter(node -> !forced.contains(node))
                        .toList());
        if (guests.isEmpty()) {
            return Map.of();
        }
        // each node that is known to be off would cost a timeout
        Set<String> off = records.findStoppingRuns(cluster).keySet();
        List<String> others = OpenVStorage.storageNodes(run.cluster()).stream()
                .filter(node -> !off.contains(node))
                .toList();
        Map<Target, List<Copy>> held = new GuestCopies(
                        listGuests(run, others), guests, run.cluster().vpools())
                .findAtBoot(guests).stream()
                        .filter(Copy::isSameGuest)
                        .collect(Collectors.groupingBy(
                                copy -> new Target(cluster, copy.guest().node()), TreeMap::new, Collectors.toList()));
        if (!held.isEmpty()) {
            presence.ask(List.copyOf(held.keySet()), run.runner()).forEach((node, now) -> {
                if (now.presence() == NodePresence.UP) {
                    held.remove(node);
                }
            });
        }
        return held;
    }

    static Map<Target, Reading<MachineListing>> listGuests(Run run, List<String> nodes) {
        VirtualMachines libvirt = new VirtualMachines(run.runner());
        return run.nodesNamed(nodes).ifAny().read(libvirt::list);
    }

    static Failure failure(String step, Map<Target, List<Copy>> held) {
        Map<Target, String> reasons = new TreeMap<>();
        held.forEach((node, copies) -> reasons.put(
                node,
                copies.stream()
                        .map(copy -> "libvirt would start %s at its boot, but %s"
                                .formatted(copy.guest().name(), copy.phrase()))
                        .collect(Collectors.joining("; "))));
        return Failures.onNodes(
                        OpenVStorageFailureReason.SECOND_COPY_AT_BOOT,
                        step,
                        reasons,
                        "These nodes stay off, and the restart continues without them.")
                .withUnclear(held.values().stream()
                        .flatMap(List::stream)
                        .map(copy -> copy.guest().name())
                        .toList());
    }

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    /** Of the failures of the power-on, only {@link #failure} names guests. */
    @Override
    public void check(String runId, String choice, DecisionScope scope) {
        if (choice.equals(POWER_ON)
                && PHASE.contains(scope.step())
                && scope.unclear().isEmpty()) {
            throw RequestRefused.wrong("No node is kept off because of a second copy.");
        }
    }
}
