package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.vms.CopyCode;
import io.quiesce.stacks.openvstorage.vms.GuestCopies;
import io.quiesce.stacks.openvstorage.vms.GuestCopies.Copy;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes the pre-flight findings for rebooting one node: those for stopping it, and a few more. Pure. */
public record RebootFindings(PreflightReadings preflight, Target node) {

    /** All findings, the most severe first. */
    public List<Finding> all(RebootPlan plan, QuorumVerdict quorum) {
        List<Finding> findings = new ArrayList<>(NodeStopFindings.find(preflight, node, true, quorum));
        findings.removeIf(finding -> NodeStopCode.BACKEND_NODE.id().equals(finding.code()));
        findings.addAll(faultsOfOthers());
        findings.addAll(secondCopies(plan));
        if (preflight.holdsDisks(node)) {
            findings.add(needsConsent(node.node(), RebootCode.HOLDS_DISKS));
        }
        if (!plan.leftOff().isEmpty()) {
            findings.add(informs(node.node(), RebootCode.LEFT_OFF, plan.leftOff()));
        }
        return findings.stream().sorted().distinct().toList();
    }

    /** Judges the node's guests as they will be after its boot, when all of them are off. */
    private List<Finding> secondCopies(RebootPlan plan) {
        List<MachineToStop> own = preflight.guestsOn(node);
        Map<Target, Reading<MachineListing>> others = new HashMap<>(preflight.machines());
        others.remove(node);
        GuestCopies copies = new GuestCopies(others, own, preflight.cluster().vpools());
        List<MachineToStart> toStart = plan.guestsToStart(ShutdownPlan.ofNode(preflight, node)).stream()
                .map(name -> new MachineToStart(node.node(), name))
                .toList();
        List<Finding> findings = new ArrayList<>(CopyCode.find(node.cluster(), copies, toStart));
        copies.findAtBoot(own).stream()
                .filter(Copy::isSameGuest)
                .forEach(copy -> findings.add(Finding.blocks(
                        node.node(), CopyCode.STARTS_AT_REBOOT, copy.guest().name(), copy.phrase())));
        return findings;
    }

    /** Returns those of these guests that the node has, and that are off. */
    public List<String> stillOff(List<String> guests) {
        return preflight.machinesOn(node).map(MachineListing::machines).orElse(List.of()).stream()
                .filter(VirtualMachine::stopped)
                .map(VirtualMachine::name)
                .filter(guests::contains)
                .sorted()
                .toList();
    }

    /**
     * Reports the existing faults of the other nodes. Each gets its own finding, so that a series continues when an
     * accepted fault has gone, and asks a person when a new one appears.
     */
    public List<Finding> faultsOfOthers() {
        Set<String> keys = preflight.problemKeys();
        List<Finding> findings = new ArrayList<>();
        for (Target other : preflight.facts().keySet()) {
            String prefix = other.node() + "/";
            keys.stream()
                    .filter(key -> !other.equals(node) && key.startsWith(prefix))
                    .map(key -> needsConsent(other.node(), RebootCode.OLD_FAULT, key.substring(prefix.length())))
                    .forEach(findings::add);
        }
        return findings;
    }
}
