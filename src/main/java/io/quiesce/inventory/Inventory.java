package io.quiesce.inventory;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The clusters, nodes and sites that Quiesce manages. No site has the name of a cluster. */
public record Inventory(List<Cluster> clusters, List<Site> sites) {

    public Inventory {
        clusters = List.copyOf(clusters);
        sites = List.copyOf(sites);
    }

    /** An inventory without sites. */
    public Inventory(List<Cluster> clusters) {
        this(clusters, List.of());
    }

    public Optional<Site> site(String name) {
        return sites.stream().filter(site -> site.name().equals(name)).findFirst();
    }

    /** Returns all that a run can be started on. A site appears as a cluster without nodes. */
    public List<Cluster> clustersAndSites() {
        return Stream.concat(clusters.stream(), sites.stream().map(Site::asCluster))
                .toList();
    }

    /** Finds one of {@link #clustersAndSites}. */
    public Optional<Cluster> clusterOrSite(String name) {
        return cluster(name).or(() -> site(name).map(Site::asCluster));
    }

    public boolean isSiteRunbook(String runbook) {
        return !sites.isEmpty() && Site.STACK.isOf(runbook);
    }

    public Optional<Cluster> cluster(String name) {
        return clusters.stream().filter(cluster -> cluster.name().equals(name)).findFirst();
    }

    /**
     * Returns a cluster or site that existed when the calling run began.
     *
     * @throws IllegalStateException if the application has since restarted with an inventory that lacks the cluster
     */
    public Cluster require(String name) {
        return clusterOrSite(name)
                .orElseThrow(() -> new IllegalStateException("the cluster " + name + " is no longer in the inventory"));
    }
}
