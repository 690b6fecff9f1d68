package io.quiesce.record.seal;

import io.quiesce.core.basics.Notifier;
import io.quiesce.core.basics.Starter;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.audit.SiemLog;
import io.quiesce.record.seal.chain.SealFault;
import io.quiesce.record.seal.chain.Stamp;
import io.quiesce.record.seal.chain.Verification;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.commons.codec.digest.DigestUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Publishes the newest seal's hash and any faults of the chain outside the database. All engines together send one
 * notification per interval.
 */
@Component
final class SealPublisher {

    private static final List<String> GROUPS = List.of("auditor", "administrator");

    private static final Logger log = LoggerFactory.getLogger(SealPublisher.class);

    private final SealSettings settings;
    private final Notifier notifications;
    private final AuditLog audit;
    private final SiemLog siem;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private String logged = "";

    SealPublisher(
            SealSettings settings,
            Notifier notifications,
            AuditLog audit,
            SiemLog siem,
            TransactionTemplate transaction,
            Clock clock) {
        this.settings = settings;
        this.notifications = notifications;
        this.audit = audit;
        this.siem = siem;
        this.transaction = transaction;
        this.clock = clock;
    }

    synchronized void publishHead(Stamp head) {
        if (!logged.equals(head.hash())) {
            logged = head.hash();
            log.info("Seal {} has the hash {}", head.number(), head.hash());
            siem.write("{\"time\":\"%s\",\"kind\":\"seal\",\"seal\":%s,\"hash\":\"%s\"}"
                    .formatted(head.time(), head.number(), head.hash()));
        }
        tell(
                "seal-",
                "The audit log is sealed up to seal " + head.number(),
                "Its hash is %s. Keep this message: an export must contain this seal.".formatted(head.hash()));
    }

    /** Reports a failed verification. A different set of faults is sent at once, so a known fault hides no new one. */
    void publishFaults(Verification found) {
        List<SealFault> faults = found.faults();
        String first = faults.get(0).sentence();
        String detail = faults.size() == 1 ? first : "%s Further faults: %d.".formatted(first, faults.size() - 1);
        String what = found.lacksOnlyKeys()
                ? "The audit log has a seal with an unknown key"
                : "The seal of the audit log is broken";
        log.warn("{}. {}", what, detail);
        String text = found.lacksOnlyKeys() ? "Found a seal with an unknown key" : "Found the seal broken";
        audit.recordAtOnce(
                AuditEvent.of(AuditKind.SEAL_BROKEN, Starter.QUIESCE, text).withComment(detail));
        String named =
                faults.stream().map(fault -> fault.kind() + fault.subject()).collect(Collectors.joining());
        tell("seal-broken-" + DigestUtils.sha256Hex(named).substring(0, 16) + "-", what, detail);
    }

    private void tell(String topic, String what, String detail) {
        String key = topic
                + Instant.now(clock).getEpochSecond() / settings.notifyEvery().toSeconds();
        try {
            transaction.executeWithoutResult(status -> notifications.notifyOnce(key, GROUPS, what, detail, "audit"));
        } catch (DuplicateKeyException anotherEngineWasFaster) {
            log.debug("another engine sends {}", key);
        }
    }
}
