package io.quiesce.advance;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.runbooks.FurtherFields;
import io.quiesce.runbooks.rules.Originals;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Finds the runbook that shuts a cluster down. */
@Component
final class ShutdownRunbooks {

    private final Inventory inventory;
    private final Originals runbooks;
    private final FurtherFields further;

    ShutdownRunbooks(Inventory inventory, Originals runbooks, FurtherFields further) {
        this.inventory = inventory;
        this.runbooks = runbooks;
        this.further = further;
    }

    /** Returns the clusters with a runbook that shuts them down by a plan and needs only the usual start form. */
    List<String> clusters() {
        return inventory.clusters().stream()
                .filter(cluster -> runbooks.starts().containsKey(runbook(cluster)))
                .filter(cluster -> !further.areAskedBy(runbook(cluster)))
                .map(Cluster::name)
                .toList();
    }

    /** Returns the runbook's id; empty if the inventory has no such cluster. */
    Optional<String> of(String cluster) {
        return inventory.cluster(cluster).map(ShutdownRunbooks::runbook);
    }

    private static String runbook(Cluster cluster) {
        return cluster.stack().word() + "-shutdown";
    }
}
