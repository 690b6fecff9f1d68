package io.quiesce.inventory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The clusters, nodes and sites that Quiesce manages. No site has the name of a cluster. Thread-safe.
 *
 * <p>The server reloads the inventory when its file changes, so do not cache what these methods return. A cluster or
 * site does not change while a run holds its lock.
 */
public final class Inventory {

    /**
     * What an inventory holds at one moment.
     *
     * @param approvals by the name of a cluster or site. They are kept separately, because changes to them take effect
     *     even while the cluster is locked
     */
    public record Entries(List<Cluster> clusters, List<Site> sites, Map<String, ApprovalKeys> approvals) {

        public Entries {
            clusters = List.copyOf(clusters);
            sites = List.copyOf(sites);
            approvals = Map.copyOf(approvals);
        }
    }

    private final Supplier<Entries> entries;
    private final Consumer<Runnable> listeners;

    /** An inventory that never changes. */
    public Inventory(Entries fixed) {
        this(() -> fixed, listener -> {});
    }

    /** An inventory without approval rules that never changes. */
    public Inventory(List<Cluster> clusters, List<Site> sites) {
        this(new Entries(clusters, sites, Map.of()));
    }

    /** An inventory without sites that never changes. */
    public Inventory(List<Cluster> clusters) {
        this(clusters, List.of());
    }

    /**
     * An inventory that asks for its entries at each call.
     *
     * @param listeners takes the listeners of {@link #onChange}
     */
    public Inventory(Supplier<Entries> entries, Consumer<Runnable> listeners) {
        this.entries = entries;
        this.listeners = listeners;
    }

    public Entries entries() {
        return entries.get();
    }

    /** Has the listener run soon after each change, outside a transaction. If it throws, it is run again. */
    public void onChange(Runnable listener) {
        listeners.accept(listener);
    }

    public List<Cluster> clusters() {
        return entries().clusters();
    }

    public List<Site> sites() {
        return entries().sites();
    }

    public Optional<Site> site(String name) {
        return sites().stream().filter(site -> site.name().equals(name)).findFirst();
    }

    /** Returns all that a run can be started on. A site appears as a cluster without nodes. */
    public List<Cluster> clustersAndSites() {
        Entries now = entries();
        return Stream.concat(now.clusters().stream(), now.sites().stream().map(Site::asCluster))
                .toList();
    }

    /** Finds one of {@link #clustersAndSites}. */
    public Optional<Cluster> clusterOrSite(String name) {
        return cluster(name).or(() -> site(name).map(Site::asCluster));
    }

    public boolean isSiteRunbook(String runbook) {
        return !sites().isEmpty() && Site.STACK.ownsRunbook(runbook);
    }

    public Optional<Cluster> cluster(String name) {
        return clusters().stream()
                .filter(cluster -> cluster.name().equals(name))
                .findFirst();
    }

    /**
     * Returns a cluster or site that existed when the calling run began.
     *
     * @throws IllegalStateException if it has been removed since, which can happen during a run without a lock
     */
    public Cluster require(String name) {
        return clusterOrSite(name)
                .orElseThrow(() -> new IllegalStateException("the cluster " + name + " is no longer in the inventory"));
    }

    /** Returns the name of a cluster, followed by those of its sites. */
    public List<String> withSites(String cluster) {
        Stream<String> sites = sites().stream()
                .filter(site -> site.clusters().contains(cluster))
                .map(Site::name);
        return Stream.concat(Stream.of(cluster), sites).toList();
    }
}
