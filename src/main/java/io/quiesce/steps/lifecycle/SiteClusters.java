package io.quiesce.steps.lifecycle;

import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.steps.support.LeaveOut;
import java.util.List;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Lists the clusters that a run changes. A site locks only these, so work on its other clusters does not block it. */
@Component
record SiteClusters(Inventory inventory, ReadOnlyStarts starts) {

    private static final Set<String> SHIPPED = Set.of("-shutdown", "-restart");

    /** Returns the run's own cluster, or those of its site that are not left out and have the runbook. */
    List<String> findAffected(ClusterLock lock) {
        LeaveOut leaveOut = LeaveOut.of(lock);
        return inventory
                .site(lock.cluster())
                .map(site -> site.clusters().stream()
                        .filter(name -> !leaveOut.has(name) && mayHaveRunbook(name, lock.runbook()))
                        .toList())
                .orElse(List.of(lock.cluster()));
    }

    /** Always true for a user's own site runbook, because only its diagram says which runbook a cluster needs. */
    private boolean mayHaveRunbook(String cluster, String ofSite) {
        String suffix = ofSite.substring(Site.STACK.id().length());
        return !SHIPPED.contains(suffix)
                || starts.isDeployed(inventory.require(cluster).stack().id() + suffix);
    }
}
