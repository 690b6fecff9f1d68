package io.quiesce.web.overview;

import io.quiesce.automation.schedule.Readinesses;
import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Readiness;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.web.control.KeptCluster;
import io.quiesce.web.control.KeptReason;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.live.ClusterNodes;
import io.quiesce.web.live.NodeSeen;
import io.quiesce.web.search.LastRuns;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Reads what is known about all clusters and sites. Each query answers for all of them. Thread-safe. */
@Component
final class ClusterStates {

    private final Inventory inventory;
    private final ClusterStatus status;
    private final Readinesses readinesses;
    private final Leases leases;
    private final KeptCluster kept;
    private final RunList runs;
    private final LastRuns lastRuns;
    private final ClusterNodes nodes;

    ClusterStates(
            Inventory inventory,
            ClusterStatus status,
            Readinesses readinesses,
            Leases leases,
            KeptCluster kept,
            RunList runs,
            LastRuns lastRuns,
            ClusterNodes nodes) {
        this.inventory = inventory;
        this.status = status;
        this.readinesses = readinesses;
        this.leases = leases;
        this.kept = kept;
        this.runs = runs;
        this.lastRuns = lastRuns;
        this.nodes = nodes;
    }

    /** @param asking the ids of the runs that wait for a person */
    List<ClusterNow> all(Set<String> asking, RunbookEnds ends) {
        Map<String, ClusterUse> uses = uses(asking);
        Map<String, RunFacts> lastByCluster = lastRuns.all(ends);
        Set<String> checking = status.beingChecked();
        Map<String, ClusterState> states = status.all();
        List<Readiness> readiness = readinesses.all();
        Map<String, List<NodeSeen>> sightings = nodes.all();
        List<ClusterNow> clusters = new ArrayList<>();
        for (Cluster cluster : inventory.clustersAndSites()) {
            String name = cluster.name();
            ClusterUse use = uses.get(name);
            RunFacts last = lastByCluster.get(name);
            clusters.add(new ClusterNow(
                    name,
                    cluster.stack(),
                    StateNow.of(states.get(name), checking.contains(name), use, last),
                    new Hosts(sightings.getOrDefault(name, List.of())),
                    readiness.stream()
                            .filter(each -> each.cluster().equals(name))
                            .toList(),
                    use,
                    last,
                    last == null ? Optional.empty() : ends.of(last)));
        }
        return clusters;
    }

    private Map<String, ClusterUse> uses(Set<String> asking) {
        List<Lease> held = leases.all();
        Map<String, RunFacts> holders = runs.factsById(held.stream().map(Lease::runId));
        Set<String> effectUnknown = leases.runsWithEffectUnknown();
        Map<String, ClusterUse> uses = new HashMap<>();
        for (Lease lease : held) {
            RunFacts holder = holders.get(lease.runId());
            boolean isActive = holder != null && holder.isActive();
            // only the rare lock that outlasts its run costs queries of its own
            KeptReason reason = isActive && !effectUnknown.contains(lease.runId())
                    ? null
                    : kept.reason(lease.runId(), isActive).orElse(null);
            uses.put(lease.cluster(), new ClusterUse(lease, holder, asking.contains(lease.runId()), reason));
        }
        return uses;
    }
}
