package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lease.ChildRun;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.LeaseHeld;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.LockTaken;
import io.quiesce.run.reload.InventoryInForce;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Takes the lock of a run's cluster, or of its site with all clusters. Works in the caller's transaction. */
@Component
final class ClusterLock {

    private final Leases leases;
    private final List<LockTaken> listeners;
    private final Inventory inventory;
    private final InventoryInForce inForce;
    private final StartRights rights;
    private final SiteClusters siteClusters;

    ClusterLock(
            Leases leases,
            List<LockTaken> listeners,
            Inventory inventory,
            InventoryInForce inForce,
            StartRights rights,
            SiteClusters siteClusters) {
        this.leases = leases;
        this.listeners = listeners;
        this.inventory = inventory;
        this.inForce = inForce;
        this.rights = rights;
        this.siteClusters = siteClusters;
    }

    /** @throws RequestRefused if a cluster is locked or on hold; the caller must then roll its transaction back */
    void take(Lease lease, Optional<ChildRun> child, Collection<String> groupsOfStarter) {
        rights.requireNoHold(groupsOfStarter, lease, child);
        Optional<Site> site = inventory.site(lease.cluster());
        // on battery a site does not wait for a busy cluster, but locks it once it is free
        List<String> clusters = siteClusters.of(lease).stream()
                .filter(name -> site.isEmpty() || !groupsOfStarter.contains(Starter.IN_ADVANCE) || leases.isFree(name))
                .toList();
        try {
            child.ifPresentOrElse(its -> leases.borrow(lease, its.parentId()), () -> leases.take(lease));
            site.ifPresent(its -> leases.takeFor(lease, clusters));
        } catch (LeaseHeld held) {
            throw new RequestRefused(RequestRefused.Kind.LOCKED, String.valueOf(held.getMessage()));
        }
        Optional<String> overlap = child.isEmpty() ? inForce.overlap(clusters) : Optional.empty();
        if (overlap.isPresent()) {
            throw new RequestRefused(RequestRefused.Kind.LOCKED, overlap.get());
        }
        inForce.keepFor(lease);
        // notify once per cluster: for a series over its nodes but not each child, and for its own run within a site
        boolean isOfSite = child.flatMap(
                        its -> inventory.site(leases.ofRun(its.parentId()).cluster()))
                .isPresent();
        if (site.isEmpty() && (child.isEmpty() || isOfSite)) {
            listeners.forEach(listener -> listener.taken(lease));
        }
    }
}
