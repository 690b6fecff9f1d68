package io.quiesce.inventory;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Warns of clusters for which no runbook can be started, usually because their stack is misnamed. Pure. */
public final class StacksWithoutRunbook {

    private StacksWithoutRunbook() {}

    /**
     * Returns a warning for each such cluster.
     *
     * @param runbooks the ids of the runbooks that can be started
     * @param shipped the stacks for which Quiesce has runbooks, deployed or not
     */
    public static List<String> sentences(Inventory inventory, Collection<String> runbooks, Collection<String> shipped) {
        List<Cluster> clusters = inventory.clusters();
        List<Cluster> without = clusters.stream()
                .filter(cluster -> runbooks.stream().noneMatch(cluster.stack()::ownsRunbook))
                .toList();
        Set<String> stacks = new TreeSet<>(shipped);
        clusters.forEach(cluster -> stacks.add(cluster.stack().id()));
        without.forEach(cluster -> stacks.remove(cluster.stack().id()));
        return without.stream()
                .map(cluster -> ("The cluster %s has the stack '%2$s', and no runbook's id begins with '%2$s-'."
                                + " These stacks have runbooks: %3$s.")
                        .formatted(cluster.name(), cluster.stack().id(), String.join(", ", stacks)))
                .toList();
    }
}
