package io.quiesce.run.reload;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.yaml.InvalidInventoryException;
import io.quiesce.inventory.yaml.InventoryFault;
import io.quiesce.inventory.yaml.InventoryVersion;
import io.quiesce.inventory.yaml.WatchedInventory;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;

/** Records each accepted and each refused version of the inventory file in the audit log. Not thread-safe. */
final class InventoryChanges {

    private final WatchedInventory file;
    private final AuditLog audit;
    private InventoryVersion recorded;
    private boolean isStartRecorded;
    private List<InventoryFault> recordedFaults = List.of();

    InventoryChanges(WatchedInventory file, AuditLog audit) {
        this.file = file;
        this.audit = audit;
        this.recorded = file.lastGood();
    }

    /** Records what is new since the last call that succeeded. */
    void record() {
        if (!isStartRecorded && !isLatestInLog(recorded)) {
            audit.record(accepted(recorded, "Started with a new inventory"));
        }
        isStartRecorded = true;

        InventoryVersion now = file.lastGood();
        if (!now.id().equals(recorded.id())) {
            Set<String> names =
                    changed(recorded.inventory().entries(), now.inventory().entries());
            // the text may be unchanged while a file that it refers to has changed
            if (now.text().equals(recorded.text()) ? !names.isEmpty() : !isLatestInLog(now)) {
                audit.record(accepted(now, "Accepted a changed inventory")
                        .withCluster(names.size() == 1 ? names.iterator().next() : "")
                        .with("changed", String.join(", ", names)));
            }
            recorded = now;
        }

        List<InventoryFault> faults =
                file.refusal().map(InvalidInventoryException::faults).orElse(List.of());
        if (!faults.isEmpty() && !faults.equals(recordedFaults)) {
            audit.record(refused(faults));
        }
        recordedFaults = faults;
    }

    /** This engine before a restart, or another engine, may have recorded the same text. */
    private boolean isLatestInLog(InventoryVersion version) {
        return audit.findLatest(AuditKind.INVENTORY_CHANGED)
                .filter(latest -> latest.detail("sha256").equals(DigestUtils.sha256Hex(version.text())))
                .isPresent();
    }

    private AuditEvent accepted(InventoryVersion version, String text) {
        return AuditEvent.of(AuditKind.INVENTORY_CHANGED, Starter.QUIESCE, text)
                .with("file", file.file())
                .with("sha256", DigestUtils.sha256Hex(version.text()));
    }

    /** Records only line numbers, because a faulty value could be a misplaced secret. */
    private AuditEvent refused(List<InventoryFault> faults) {
        String places = faults.stream()
                .map(fault -> fault.line().isPresent() ? "line " + fault.line().getAsInt() : "the file")
                .distinct()
                .collect(Collectors.joining(", "));
        return AuditEvent.of(AuditKind.INVENTORY_REFUSED, Starter.QUIESCE, "Refused a faulty inventory")
                .with("file", file.file())
                .with("faults", places);
    }

    /** Returns the clusters and sites that were added, changed or removed. */
    static Set<String> changed(Inventory.Entries earlier, Inventory.Entries later) {
        Map<String, Object> before = byName(earlier);
        Map<String, Object> after = byName(later);
        Set<String> names = new TreeSet<>(before.keySet());
        names.addAll(after.keySet());
        names.removeIf(name -> Objects.equals(before.get(name), after.get(name)));
        return names;
    }

    private static Map<String, Object> byName(Inventory.Entries entries) {
        Map<String, Object> byName = new HashMap<>();
        for (Cluster cluster : entries.clusters()) {
            byName.put(cluster.name(), cluster);
        }
        for (Site site : entries.sites()) {
            byName.put(site.name(), site);
        }
        entries.approvals().forEach((name, keys) -> byName.merge(name, keys, List::of));
        return byName;
    }
}
