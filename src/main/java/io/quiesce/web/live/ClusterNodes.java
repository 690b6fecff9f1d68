package io.quiesce.web.live;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.record.transcript.SeenNodes.LastSighting;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.PlanTypes;
import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.history.RunFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Reports the last known state of the inventory's nodes, and what a run still plans for them. Thread-safe. */
@Component
public final class ClusterNodes {

    /** Sightings up to this long after a run's end still belong to the run, because its clean-up comes last. */
    private static final Duration CLEAN_UP_MARGIN = Duration.ofMinutes(1);

    private final Inventory inventory;
    private final SeenNodes seen;
    private final Plans plans;
    private final PlanTypes planTypes;

    ClusterNodes(Inventory inventory, SeenNodes seen, Plans plans, PlanTypes planTypes) {
        this.inventory = inventory;
        this.seen = seen;
        this.plans = plans;
        this.planTypes = planTypes;
    }

    /** Returns the nodes of each cluster, in inventory order. */
    public Map<String, List<NodeSeen>> all() {
        Map<Target, LastSighting> sightings = new HashMap<>();
        seen.findAll().forEach(each -> sightings.put(each.target(), each));
        Map<String, List<NodeSeen>> nodes = new HashMap<>();
        inventory.clusters().forEach(cluster -> nodes.put(cluster.name(), nodesOf(cluster, sightings)));
        return nodes;
    }

    List<NodeSeen> findByCluster(String cluster) {
        return all().getOrDefault(cluster, List.of());
    }

    /** Whether no node was probed after the run and its clean-up. */
    static boolean wereLastProbedBy(List<NodeSeen> nodes, RunFacts run) {
        Instant over = run.ended() == null ? Instant.MAX : run.ended().plus(CLEAN_UP_MARGIN);
        return nodes.stream().noneMatch(node -> node.at() != null && node.at().isAfter(over));
    }

    /** Maps each node to its remaining work. The map is empty until the plan is approved. */
    Map<String, String> workAhead(String runId, List<NodeSeen> nodes, Optional<DrainChart> awaited) {
        return plans.find(runId)
                .filter(plan -> plan.approvedBy() != null)
                .map(plan -> RemainingNodeWork.describe(planTypes.actionsOf(plan), nodes, awaited))
                .orElse(Map.of());
    }

    private static List<NodeSeen> nodesOf(Cluster cluster, Map<Target, LastSighting> sightings) {
        return cluster.nodes().stream()
                .map(node -> {
                    LastSighting last = sightings.get(new Target(cluster.name(), node.name()));
                    return last == null
                            ? new NodeSeen(node.name(), NodePresence.UNKNOWN, null)
                            : new NodeSeen(node.name(), last.presence(), last.at());
                })
                .toList();
    }
}
