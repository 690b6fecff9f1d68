package io.quiesce.stacks.openvstorage.steps.restart;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.StepContext;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.Broker;
import io.quiesce.stacks.openvstorage.node.BrokerProbe;
import io.quiesce.stacks.openvstorage.plan.RestartPlan;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.RunPart;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Probes the RabbitMQ brokers on a plan's masters in parallel, except on masters that a person skipped. */
@Component
final class Brokers {

    private final Participants participants;

    Brokers(Participants participants) {
        this.participants = participants;
    }

    /** Returns the brokers in the order in which the masters are switched on. */
    List<Broker> probe(RestartPlan plan, StepContext context) {
        List<Target> masters = Target.listOf(
                plan.cluster(),
                expected(plan.masters(), participants.forRun(context.runId()).exemptFrom(RunPart.CLUSTER_SERVICES)));
        return List.copyOf(context.fanOut()
                .runOnEach(masters, new BrokerProbe(context.runner())::read)
                .values());
    }

    /**
     * Whether any of these masters is configured to use a RabbitMQ on other hosts. The configuration cannot be read
     * until Arakoon has a master.
     */
    boolean areElsewhere(List<Broker> brokers, StepContext context) {
        NodeExaminer examiner = new NodeExaminer(context.runner(), context.clock());
        return context
                .fanOut()
                .runOnEach(brokers.stream().map(Broker::node).toList(), examiner::facts)
                .values()
                .stream()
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
