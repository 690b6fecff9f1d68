package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPart;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.Broker;
import io.quiesce.stacks.openvstorage.node.BrokerProbe;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import java.util.List;
import java.util.Set;

/** Probes the RabbitMQ brokers on a plan's masters in parallel, except on masters that a person skipped. */
final class Brokers {

    private Brokers() {}

    /** Returns the brokers in the order in which the masters are switched on. */
    static List<Broker> probe(RestartPlan plan, Run run) {
        List<Target> masters = Target.listOf(
                plan.cluster(), expected(plan.masters(), run.participants().exemptFrom(RunPart.CLUSTER_SERVICES)));
        return List.copyOf(
                run.nodes(masters).ask(new BrokerProbe(run.runner())::read).values());
    }

    /**
     * Whether any of these masters is configured to use a RabbitMQ on other hosts. The configuration cannot be read
     * until Arakoon has a master.
     */
    static boolean areElsewhere(List<Broker> brokers, Run run) {
        NodeExaminer examiner = new NodeExaminer(run.runner(), run.clock());
        return run.nodes(brokers.stream().map(Broker::node).toList()).ask(examiner::facts).values().stream()
                .flatMap(reading -> reading.asOptional().stream())
                .anyMatch(node -> node.isMaster() && !node.hasBroker());
    }

    /** Returns the masters that were not skipped. If all were, returns all: having no broker is never healthy. */
    static List<String> expected(List<String> masters, Set<String> skipped) {
        List<String> expected =
                masters.stream().filter(node -> !skipped.contains(node)).toList();
        return expected.isEmpty() ? masters : expected;
    }
}
