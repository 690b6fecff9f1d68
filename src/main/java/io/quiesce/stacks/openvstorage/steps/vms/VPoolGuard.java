package io.quiesce.stacks.openvstorage.steps.vms;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.VPool;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.steps.state.VPoolWrites;
import io.quiesce.stacks.openvstorage.vms.MachineToStart;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Holds back the guests whose vPool fails a fresh test on their node. The health check is no proof: it may be hours old,
 * and it writes nothing while any service is down. Made for one round of a step; not thread-safe.
 */
final class VPoolGuard {

    private final Run run;
    private final List<Map.Entry<Target, VPool>> passed = new ArrayList<>();
    private boolean hasFoundFault;

    VPoolGuard(Run run) {
        this.run = run;
    }

    /** Returns the guests that must stay off, each with the reason. */
    Map<MachineToStart, String> holdBack(Map<Target, List<VirtualMachine>> guests) {
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        List<VPool> vpools = run.cluster().vpools();
        Map<Target, Reading<NodeBasics>> nodes =
                run.nodes(guests.keySet()).read(target -> examiner.basics(target, vpools));
        Map<Target, NodeFacts> facts = new TreeMap<>();
        nodes.forEach((target, node) -> node.asOptional().ifPresent(basics -> facts.put(target, basics.facts())));
        Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probes = VPoolWrites.probe(run, facts);
        Map<MachineToStart, String> held = new HashMap<>();
        nodes.forEach((target, node) -> {
            Map<VPool, String> faults = new LinkedHashMap<>();
            vpools.forEach(vpool -> test(target, vpool, node, probes.getOrDefault(target, Map.of()))
                    .ifPresent(fault -> faults.put(vpool, "the vPool %s %s".formatted(vpool.name(), fault))));
            if (!faults.isEmpty()) {
                guests.getOrDefault(target, List.of())
                        .forEach(guest -> faultUnder(guest, faults)
                                .ifPresent(fault -> held.put(new MachineToStart(target.node(), guest.name()), fault)));
            }
        });
        return held;
    }

    /** Whether a vPool has failed, as opposed to a test that gave no answer. */
    boolean hasFoundFault() {
        return hasFoundFault;
    }

    /** Makes the next attempt repeat the test writes that passed. Otherwise it would get their stored results. */
    void forgetPassedTests() {
        passed.forEach(test -> new VPoolProbe(run.runner()).forget(test.getKey(), test.getValue()));
    }

    private Optional<String> test(
            Target target, VPool vpool, Reading<NodeBasics> node, Map<String, Reading<VPoolProbeOutcome>> probes) {
        Reading<VPoolProbeOutcome> probe = probes.get(vpool.name());
        Reading<?> latest = probe == null ? node : probe;
        if (latest instanceof Reading.NotRead<?> unread) {
            return Optional.of("could not be tested (%s)".formatted(unread.why()));
        }
        Optional<String> fault = probe == null
                ? whyUntested(node.orElseThrow().facts(), vpool)
                : probe.orElseThrow().fault();
        hasFoundFault |= fault.isPresent();
        if (probe != null && fault.isEmpty()) {
            passed.add(Map.entry(target, vpool));
        }
        return fault;
    }

    /** Returns empty for a vPool that does not extend to this node. */
    private static Optional<String> whyUntested(NodeFacts facts, VPool vpool) {
        return switch (facts.vpools().getOrDefault(vpool.name(), MountStatus.NOT_MOUNTED)) {
            case NOT_MOUNTED -> facts.serves(vpool.name()) ? Optional.of("is not mounted") : Optional.empty();
            case STALE -> Optional.of("does not answer");
            case UNKNOWN -> Optional.of("is not known to be mounted");
            case MOUNTED -> Optional.of("has no volumedriver");
        };
    }

    private static Optional<String> faultUnder(VirtualMachine guest, Map<VPool, String> faults) {
        return faults.entrySet().stream()
                .filter(fault -> guest.disks()
                        .map(disks -> disks.stream().anyMatch(disk -> disk.mayLieOn(fault.getKey())))
                        .orElse(true))
                .map(Map.Entry::getValue)
                .findFirst();
    }
}
