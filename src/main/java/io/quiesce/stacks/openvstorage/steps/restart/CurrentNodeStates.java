package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import java.time.Clock;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The current state of nodes and their virtual machines, read in parallel without changing anything.
 *
 * @param facts one reading for each node
 * @param machines one reading for each node that answered, except backend nodes, which run no virtual machines
 */
record CurrentNodeStates(Map<Target, Reading<NodeFacts>> facts, Map<Target, Reading<MachineListing>> machines) {

    private record FactsAndGuests(Reading<NodeFacts> facts, Optional<Reading<MachineListing>> machines) {}

    static CurrentNodeStates probe(Collection<Target> targets, Run run) {
        Map<Target, Reading<NodeFacts>> facts = new TreeMap<>();
        Map<Target, Reading<MachineListing>> machines = new TreeMap<>();
        run.nodes(targets)
                .ifAny()
                .ask(target -> visit(target, run.runner(), run.clock()))
                .forEach((target, visit) -> {
                    facts.put(target, visit.facts());
                    visit.machines().ifPresent(reading -> machines.put(target, reading));
                });
        return new CurrentNodeStates(facts, machines);
    }

    private static FactsAndGuests visit(Target target, CommandRunner runner, Clock clock) {
        Reading<NodeFacts> facts = Reading.readable(() -> new NodeProbe(runner, clock).read(target));
        Optional<Reading<MachineListing>> machines = facts.asOptional()
                .filter(node -> !node.role().equals(Optional.of(OpenVStorage.BACKEND)))
                .map(node -> Reading.readable(() -> new VirtualMachines(runner).list(target)));
        return new FactsAndGuests(facts, machines);
    }
}
