package io.quiesce.web.overview;

import io.quiesce.automation.status.ClusterStatus;
import io.quiesce.automation.status.Readinesses;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.facts.Readiness;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.web.control.RetainedLockReason;
import io.quiesce.web.control.RetainedLocks;
import io.quiesce.web.history.LastRuns;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.live.ClusterNodes;
import io.quiesce.web.live.NodeSeen;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Reads what is known about all clusters and sites. Each query answers for all of them. Thread-safe. */
@Component
record ClusterStates(
        Inventory inventory,
        ClusterStatus status,
        Readinesses readinesses,
        ClusterLocks locks,
        RetainedLocks kept,
        RunList runs,
        LastRuns lastRuns,
        ClusterNodes nodes) {

    /** @param asking the ids of the runs that wait for a person */
    List<ClusterNow> all(Set<String> asking, RunbookEnds ends) {
        Map<String, ClusterLockHolder> uses = uses(asking);
        Map<String, RunFacts> lastByCluster = lastRuns.all(ends);
        // before the states, so that "not checking" never comes with a state from before the check
        Set<String> checking = status.beingChecked();
        Map<String, ClusterState> states = status.findAll();
        List<Readiness> readiness = readinesses.findAll();
        Map<String, List<NodeSeen>> sightings = nodes.all();
        List<ClusterNow> clusters = new ArrayList<>();
        for (Cluster cluster : inventory.clustersAndSites()) {
            String name = cluster.name();
            ClusterLockHolder use = uses.get(name);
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
                    last == null ? Optional.empty() : ends.findReachedBy(last)));
        }
        return clusters;
    }

    private Map<String, ClusterLockHolder> uses(Set<String> asking) {
        List<ClusterLock> held = locks.findAll();
        Map<String, RunFacts> holders = runs.factsById(held.stream().map(ClusterLock::runId));
        Set<String> effectUnknown = locks.runsWithEffectUnknown();
        Map<String, ClusterLockHolder> uses = new HashMap<>();
        for (ClusterLock lock : held) {
            RunFacts holder = holders.get(lock.runId());
            boolean isActive = holder != null && holder.isActive();
            // only the rare lock that outlasts its run costs queries of its own
            RetainedLockReason reason = isActive && !effectUnknown.contains(lock.runId())
                    ? null
                    : kept.reason(lock.runId(), isActive).orElse(null);
            uses.put(lock.cluster(), new ClusterLockHolder(lock, holder, asking.contains(lock.runId()), reason));
        }
        return uses;
    }
}
