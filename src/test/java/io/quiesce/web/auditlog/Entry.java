package io.quiesce.web.auditlog;

import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditEvent;
import java.time.Instant;

/** Makes entries without a database. */
final class Entry {

    private Entry() {}

    static AuditEntry of(long no, String at, AuditEvent event) {
        return new AuditEntry(
                no,
                Instant.parse(at),
                event.kind().value(),
                event.kind().category().value(),
                event.person(),
                event.secondPerson(),
                event.cluster(),
                event.node(),
                event.runId(),
                event.runbook(),
                event.comment(),
                event.forced(),
                false,
                event.text(),
                event.details());
    }
}
