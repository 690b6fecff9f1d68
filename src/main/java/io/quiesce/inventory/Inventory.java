package io.quiesce.inventory;

import java.util.List;
import java.util.Optional;

/** The clusters and nodes that Quiesce manages. */
public record Inventory(List<Cluster> clusters) {

    public Inventory {
        clusters = List.copyOf(clusters);
    }

    public Optional<Cluster> cluster(String name) {
        return clusters.stream().filter(cluster -> cluster.name().equals(name)).findFirst();
    }

    /**
     * Returns a cluster that existed when the calling run began.
     *
     * @throws IllegalStateException if the application has since restarted with an inventory that lacks the cluster
     */
    public Cluster require(String name) {
        return cluster(name)
                .orElseThrow(() -> new IllegalStateException("the cluster " + name + " is no longer in the inventory"));
    }
}
