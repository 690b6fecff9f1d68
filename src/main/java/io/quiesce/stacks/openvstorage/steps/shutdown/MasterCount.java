package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.ArakoonCensus;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.plan.QuorumGuard;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Counts the healthy members of every Arakoon cluster, and checks whether enough remain without one node. */
final class MasterCount {

    private MasterCount() {}

    /** Decides from readings that have just been taken. */
    static QuorumVerdict checkQuorumWithout(Target nodeToStop, PreflightReadings preflight) {
        return QuorumGuard.decide(
                ArakoonCensus.count(preflight.cluster(), preflight.nodes(), preflight.arakoon()), nodeToStop.node());
    }

    /** Decides by asking every node now. */
    static QuorumVerdict checkQuorumWithout(Target nodeToStop, Run run) {
        Cluster cluster = run.cluster();

        Map<Target, Reading<NodeFacts>> nodes = new TreeMap<>();
        Map<Target, Reading<Map<String, MemberState>>> masters = new TreeMap<>();
        run.nodes(OpenVStorage.targets(cluster))
                .ask(target -> read(target, run))
                .forEach((target, readings) -> {
                    nodes.put(target, readings.node());
                    readings.masters().ifPresent(reading -> masters.put(target, reading));
                });
        return QuorumGuard.decide(ArakoonCensus.count(cluster, nodes, masters), nodeToStop.node());
    }

    private record QuorumReadings(Reading<NodeFacts> node, Optional<Reading<Map<String, MemberState>>> masters) {}

    private static QuorumReadings read(Target target, Run run) {
        Reading<NodeFacts> node = new NodeExaminer(run.runner(), run.clock()).facts(target);
        return new QuorumReadings(
                node,
                node.asOptional()
                        .map(facts -> Reading.readable(() -> new Arakoon(run.runner()).members(target, facts))));
    }
}
