package io.quiesce.run.series;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one child run of a series works on: a node, a batch of nodes, or a cluster of a site.
 *
 * @param name unique in its series: the node's name, or a batch's such as {@code rack a}
 * @param remark why it goes last, such as {@code active MGR}; usually empty
 * @param tier null unless the turn is a cluster. Its name and its only "node" are then the name of that cluster
 */
public record Turn(
        String name,
        List<String> nodes,
        String remark,
        @Nullable Tier tier) {

    /**
     * The place of a cluster in its site. The turns of a tier run together.
     *
     * @param number counted from 1, as the inventory lists the tiers
     * @param runbook the id of the runbook for this cluster
     * @param plannedLate whether the cluster is planned only at its turn, and not as a part of the site's plan
     */
    public record Tier(int number, String runbook, boolean plannedLate) {}

    public Turn {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("the turn '%s' has no node".formatted(name));
        }
    }

    public Turn(String name, List<String> nodes, String remark) {
        this(name, nodes, remark, null);
    }

    public static Turn ofCluster(String cluster, int tier, String runbook) {
        return new Turn(cluster, List.of(cluster), "", new Tier(tier, runbook, false));
    }

    /** Returns a copy of a cluster's turn that is planned only when it begins. */
    public Turn plannedLate() {
        Tier own = Objects.requireNonNull(tier);
        return new Turn(name, nodes, remark, new Tier(own.number(), own.runbook(), true));
    }

    public boolean hasOwnPlan() {
        return tier == null || !tier.plannedLate();
    }

    /**
     * Returns the id of the runbook for this turn. A cluster of a site has its own.
     *
     * @param ofSeries the runbook of the series, which applies to a node or a batch
     */
    public String runbook(String ofSeries) {
        return tier == null ? ofSeries : tier.runbook();
    }

    boolean runsWith(Turn other) {
        return equals(other) || (tier != null && other.tier != null && tier.number() == other.tier.number());
    }
}
