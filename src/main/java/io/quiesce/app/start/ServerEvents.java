package io.quiesce.app.start;

import io.quiesce.core.basics.Starter;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.run.lock.ClusterRules;
import java.util.Objects;
import org.apache.commons.codec.digest.DigestUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;

/** Records the start of the server, and each change of the approval rules in its settings or in the inventory. */
@Component
record ServerEvents(AuditLog audit, ClusterRules rules, Inventory inventory) {

    private static final Logger log = LoggerFactory.getLogger(ServerEvents.class);

    @EventListener(ApplicationReadyEvent.class)
    void started() {
        inventory.onChange(this::recordRules);
        String version = Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "");
        try {
            audit.record(AuditEvent.of(AuditKind.SERVER_STARTED, Starter.QUIESCE, "Started the server")
                    .with("version", version));
            recordRules();
        } catch (DataAccessException full) {
            // runs must go on, and people must be able to log in
            log.warn(
                    "The start of the server is not in the audit log: {}",
                    full.getMostSpecificCause().toString());
        }
    }

    private synchronized void recordRules() {
        String now = rules.asWritten();
        String digest = DigestUtils.sha256Hex(now);
        if (audit.findLatest(AuditKind.APPROVAL_RULES_CHANGED)
                .filter(last -> last.detail("sha256").equals(digest))
                .isEmpty()) {
            audit.record(AuditEvent.of(
                            AuditKind.APPROVAL_RULES_CHANGED, Starter.QUIESCE, "The approval rules are now: " + now)
                    .with("sha256", digest)
                    .with("rules", now));
        }
    }
}
