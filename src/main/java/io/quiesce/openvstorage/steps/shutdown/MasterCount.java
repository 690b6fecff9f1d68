package io.quiesce.openvstorage.steps.shutdown;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.openvstorage.arakoon.ArakoonCensus;
import io.quiesce.openvstorage.arakoon.QuorumVerdict;
import io.quiesce.openvstorage.health.NodeExaminer;
import io.quiesce.openvstorage.node.Arakoon;
import io.quiesce.openvstorage.node.MemberState;
import io.quiesce.openvstorage.node.NodeFacts;
import io.quiesce.openvstorage.node.OpenVStorage;
import io.quiesce.openvstorage.shutdown.QuorumGuard;
import io.quiesce.openvstorage.shutdown.Survey;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Counts the healthy masters of every Arakoon cluster, and checks whether enough remain without one server. */
@Component
final class MasterCount {

    private final Inventory inventory;
    private final FanOut fanOut;
    private final Clock clock;

    MasterCount(Inventory inventory, FanOut fanOut, Clock clock) {
        this.inventory = inventory;
        this.fanOut = fanOut;
        this.clock = clock;
    }

    /** Decides from the readings of a fresh survey. */
    static QuorumVerdict without(Target server, Survey survey) {
        return QuorumGuard.decide(
                ArakoonCensus.count(survey.cluster(), survey.nodes(), survey.arakoon()), server.node());
    }

    /** Decides by asking every node now. */
    QuorumVerdict without(Target server, CommandRunner runner) {
        Cluster cluster = inventory.require(server.cluster());

        Map<Target, Reading<NodeFacts>> nodes = new TreeMap<>();
        Map<Target, Reading<Map<String, MemberState>>> masters = new TreeMap<>();
        fanOut.over(OpenVStorage.targets(cluster), target -> read(target, runner))
                .forEach((target, readings) -> {
                    nodes.put(target, readings.node());
                    readings.masters().ifPresent(reading -> masters.put(target, reading));
                });
        return QuorumGuard.decide(ArakoonCensus.count(cluster, nodes, masters), server.node());
    }

    private record QuorumReadings(Reading<NodeFacts> node, Optional<Reading<Map<String, MemberState>>> masters) {}

    private QuorumReadings read(Target target, CommandRunner runner) {
        Reading<NodeFacts> node = new NodeExaminer(runner, clock).facts(target);
        return new QuorumReadings(
                node,
                node.asOptional().map(facts -> Reading.readable(() -> new Arakoon(runner).members(target, facts))));
    }
}
