package io.quiesce.runs.overview;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.runs.control.KeptCluster;
import io.quiesce.runs.control.KeptReason;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.history.RunbookEnd;
import io.quiesce.runs.history.RunbookEnds;
import io.quiesce.runs.live.ClusterNodes;
import io.quiesce.runs.live.NodeSeen;
import io.quiesce.runs.search.LastRuns;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds out for each cluster who holds it, and how the last run left it. Thread-safe. */
@Component
final class ClusterStates {

    private final Inventory inventory;
    private final Leases leases;
    private final KeptCluster kept;
    private final RunList runs;
    private final LastRuns lastRuns;
    private final ClusterNodes nodes;

    ClusterStates(
            Inventory inventory, Leases leases, KeptCluster kept, RunList runs, LastRuns lastRuns, ClusterNodes nodes) {
        this.inventory = inventory;
        this.leases = leases;
        this.kept = kept;
        this.runs = runs;
        this.lastRuns = lastRuns;
        this.nodes = nodes;
    }

    /** @param asking the ids of the runs that wait for a person */
    List<ClusterNow> all(Set<String> asking, RunbookEnds ends) {
        Map<String, List<NodeSeen>> sightings = nodes.all();
        Map<String, Lease> held = leases.all().stream().collect(Collectors.toMap(Lease::cluster, lease -> lease));
        Map<String, RunFacts> lastByCluster = lastRuns.all(ends);
        Map<String, RunFacts> holders = runs.factsById(held.values().stream().map(Lease::runId));
        List<ClusterNow> clusters = new ArrayList<>();
        for (Cluster cluster : inventory.clusters()) {
            Lease lease = held.get(cluster.name());
            ClusterUse use = lease == null ? null : use(lease, holders.get(lease.runId()), asking);
            RunFacts last = lastByCluster.get(cluster.name());
            Optional<RunbookEnd> end = last == null ? Optional.empty() : ends.of(last);
            List<NodeSeen> seen = sightings.getOrDefault(cluster.name(), List.of());
            clusters.add(new ClusterNow(cluster.name(), cluster.stack(), seen, use, last, end));
        }
        return clusters;
    }

    private ClusterUse use(Lease lease, @Nullable RunFacts holder, Set<String> asking) {
        Optional<KeptReason> reason = kept.reason(lease.runId(), holder != null && holder.isActive());
        return new ClusterUse(lease, holder, asking.contains(lease.runId()), reason.orElse(null));
    }
}
