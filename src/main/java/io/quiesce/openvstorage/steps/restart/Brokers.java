package io.quiesce.openvstorage.steps.restart;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.Target;
import io.quiesce.openvstorage.health.NodeExaminer;
import io.quiesce.openvstorage.rabbitmq.Broker;
import io.quiesce.openvstorage.rabbitmq.BrokerProbe;
import io.quiesce.openvstorage.restart.RestartPlan;
import io.quiesce.transcript.Decisions;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Probes the RabbitMQ brokers on a plan's masters in parallel, except on masters that a person skipped. */
@Component
final class Brokers {

    private final Decisions decisions;
    private final FanOut fanOut;
    private final Clock clock;

    Brokers(Decisions decisions, FanOut fanOut, Clock clock) {
        this.decisions = decisions;
        this.fanOut = fanOut;
        this.clock = clock;
    }

    /** Returns the brokers in the order in which the masters are switched on. */
    List<Broker> probe(RestartPlan plan, String runId, CommandRunner runner) {
        List<Target> masters = Target.listOf(plan.cluster(), expected(plan.masters(), decisions.skipped(runId)));
        return List.copyOf(fanOut.over(masters, new BrokerProbe(runner)::read).values());
    }

    /**
     * Whether any of these masters is configured to use a RabbitMQ on other machines. The configuration cannot be read
     * until Arakoon has a master.
     */
    boolean areElsewhere(List<Broker> brokers, CommandRunner runner) {
        NodeExaminer examiner = new NodeExaminer(runner, clock);
        return fanOut.over(brokers.stream().map(Broker::node).toList(), examiner::facts).values().stream()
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
