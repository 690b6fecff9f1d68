package io.quiesce.web.overview;

import io.quiesce.automation.silences.Silences;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.KeyWarnings;
import io.quiesce.inventory.StacksWithoutRunbook;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.SilenceReader;
import io.quiesce.run.reload.InventoryInForce;
import io.quiesce.run.reload.PendingChange;
import io.quiesce.runbooks.deploy.RunbookDeployer;
import io.quiesce.web.history.StartableRunbook;
import java.util.ArrayList;
import java.util.List;
import org.springframework.stereotype.Component;

/** Collects the inventory's errors and warnings for the front page. Thread-safe; sends no query. */
@Component
record InventoryMessages(
        Inventory inventory, InventoryInForce inForce, RunbookDeployer deployer, KeyWarnings keys, Silences silences) {

    private static final int MAX_FAULTS = 10;

    /** @param faults why the file is refused, in lines; empty if it is good */
    record FaultsAndRemarks(List<String> faults, List<String> remarks) {

        public boolean isEmpty() {
            return faults.isEmpty() && remarks.isEmpty();
        }
    }

    FaultsAndRemarks collect(List<StartableRunbook> runbooks) {
        List<String> remarks = new ArrayList<>();
        List<String> ofKeys = keys.sentences();
        ofKeys.stream().limit(MAX_FAULTS).forEach(remarks::add);
        if (ofKeys.size() > MAX_FAULTS) {
            remarks.add("SSH: the log has all %d faults of keys.".formatted(ofKeys.size()));
        }
        inForce.pending().stream().map(PendingChange::sentence).forEach(remarks::add);
        for (String name : inForce.withoutTheirCopy()) {
            remarks.add("The run on %s works with the present file. Its own copy is unusable; the log says why."
                    .formatted(name));
        }
        List<String> ids = runbooks.stream().map(StartableRunbook::key).toList();
        remarks.addAll(StacksWithoutRunbook.sentences(inventory, ids, deployer.shippedStacks()));
        inventory.clusters().forEach(cluster -> remarks.addAll(idleKeys(cluster, ids, silences.isOn())));
        return new FaultsAndRemarks(
                inForce.refusal().map(InventoryMessages::lines).orElse(List.of()), remarks);
    }

    /** Such a key is valid, and takes effect once the runbook or the server's setting is there. */
    static List<String> idleKeys(Cluster cluster, List<String> runbooks, boolean hasAlertmanager) {
        List<String> found = new ArrayList<>();
        String shutdown = cluster.stack().shutdownRunbook();
        if (cluster.battery().isPresent() && !runbooks.contains(shutdown)) {
            found.add(
                    "The key battery of %s has no effect, because there is no runbook %s that a power failure could start."
                            .formatted(cluster.name(), shutdown));
        }
        if (!hasAlertmanager && cluster.nodes().stream().anyMatch(SilenceReader::isWrittenFor)) {
            found.add("The key silence of %s has no effect, because quiesce.silences.url names no Alertmanager."
                    .formatted(cluster.name()));
        }
        return found;
    }

    private static List<String> lines(InvalidInventoryException refusal) {
        return refusal.report(MAX_FAULTS).lines().map(String::strip).toList();
    }
}
