package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLockListener;
import io.quiesce.run.lock.ClusterLockedException;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.reload.InventoryInForce;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Takes the lock of a run's cluster, or of its site with all clusters. Works in the caller's transaction. */
@Component
record ClusterLocker(
        ClusterLocks locks,
        List<ClusterLockListener> listeners,
        Inventory inventory,
        InventoryInForce inForce,
        StartRights rights,
        SiteClusters siteClusters) {

    /** @throws RequestRefused if a cluster is locked or on hold; the caller must then roll its transaction back */
    void take(ClusterLock lock, Optional<ChildRun> child, Collection<String> groupsOfStarter) {
        rights.requireNoHold(groupsOfStarter, lock, child);
        Optional<Site> site = inventory.site(lock.cluster());
        // on battery a site does not wait for a busy cluster, but locks it once it is free
        List<String> clusters = siteClusters.findAffected(lock).stream()
                .filter(name -> site.isEmpty() || !groupsOfStarter.contains(Starter.IN_ADVANCE) || locks.isFree(name))
                .toList();
        try {
            child.ifPresentOrElse(its -> locks.borrow(lock, its.parentId()), () -> locks.take(lock));
            site.ifPresent(its -> locks.takeFor(lock, clusters));
        } catch (ClusterLockedException held) {
            throw new RequestRefused(RequestRefused.Kind.LOCKED, String.valueOf(held.getMessage()));
        }
        Optional<String> overlap = child.isEmpty() ? inForce.overlap(clusters) : Optional.empty();
        if (overlap.isPresent()) {
            throw new RequestRefused(RequestRefused.Kind.LOCKED, overlap.get());
        }
        inForce.saveForRun(lock);
        // notify once per cluster: for a series over its nodes but not each child, and for its own run within a site
        boolean isOfSite = child.flatMap(
                        its -> inventory.site(locks.requireByRun(its.parentId()).cluster()))
                .isPresent();
        if (site.isEmpty() && (child.isEmpty() || isOfSite)) {
            listeners.forEach(listener -> listener.taken(lock));
        }
    }
}
