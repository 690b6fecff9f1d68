package io.quiesce.record.audit;

import static io.quiesce.record.audit.LineText.fitted;
import static io.quiesce.record.audit.LineText.shortened;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;

/** The table of events. Only migrations use it directly; all others use the {@link AuditLog}. Thread-safe. */
public final class AuditRows {

    // With the details, these limits keep a line below 8,000 bytes, which rsyslog accepts by default.
    private static final int MAX_NAME_BYTES = 255;
    private static final int MAX_RUN_BYTES = 64;
    private static final int MAX_TEXT_BYTES = 700;
    private static final int MAX_COMMENT_BYTES = 3000;

    private final JdbcClient jdbc;

    public AuditRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Stores an event that a migration has copied from another table. */
    public void insertImported(Instant at, AuditEvent event) {
        insert(at, event, true);
    }

    AuditEntry insert(Instant time, AuditEvent given, boolean imported) {
        AuditEvent event = fit(given);
        if (!event.runId().isEmpty() && event.runbook().isEmpty()) {
            event = withPlaceOfRun(event);
        }
        Instant at = time.truncatedTo(ChronoUnit.MILLIS);
        String kind = event.kind().value();
        String category = event.kind().category().value();
        KeyHolder no = new GeneratedKeyHolder();
        String sql = """
                insert into audit_event (happened_at, kind, category, person, second_person, cluster, node, run_id,
                    runbook, comment_text, forced, imported, text, details)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)""";
        jdbc.sql(sql)
                .params(at.atOffset(ZoneOffset.UTC), kind, category, event.person(), event.secondPerson())
                .params(event.cluster(), event.node(), event.runId(), event.runbook(), event.comment())
                .params(event.forced(), imported, event.text(), LineText.object(event.details()))
                .update(no, "no");
        return new AuditEntry(
                Objects.requireNonNull(no.getKey()).longValue(),
                at,
                kind,
                category,
                event.person(),
                event.secondPerson(),
                event.cluster(),
                event.node(),
                event.runId(),
                event.runbook(),
                event.comment(),
                event.forced(),
                imported,
                event.text(),
                event.details());
    }

    /**
     * Returns the event as it is stored: without secrets, and within the limits. Names are not masked, or a password
     * that equals one would hide for ever who did something, and where.
     */
    static AuditEvent fit(AuditEvent event) {
        Map<String, String> details = fitted(event.details());
        return new AuditEvent(
                event.kind(),
                shortened(event.person(), MAX_NAME_BYTES),
                shortened(event.secondPerson(), MAX_NAME_BYTES),
                shortened(event.cluster(), MAX_NAME_BYTES),
                shortened(event.node(), MAX_NAME_BYTES),
                shortened(event.runId(), MAX_RUN_BYTES),
                shortened(event.runbook(), MAX_NAME_BYTES),
                fitted(event.comment(), MAX_COMMENT_BYTES),
                event.forced(),
                fitted(event.text(), MAX_TEXT_BYTES),
                details);
    }

    private AuditEvent withPlaceOfRun(AuditEvent event) {
        return findStart(event.runId())
                .map(start -> event.withRunbook(start.runbook())
                        .withCluster(event.cluster().isEmpty() ? start.cluster() : event.cluster())
                        .withNode(event.node().isEmpty() ? start.node() : event.node()))
                .orElse(event);
    }

    /** Returns the first event that names the run's runbook. Only a run from before V56 may lack its real start. */
    Optional<AuditEntry> findStart(String runId) {
        return first("run_id = ? and runbook <> '' order by run_id, no", runId);
    }

    Optional<AuditEntry> findLatest(AuditKind kind) {
        return first("kind = ? order by no desc", kind.value());
    }

    private Optional<AuditEntry> first(String condition, String value) {
        return jdbc.sql("select * from audit_event where " + condition + " fetch first 1 rows only")
                .param(value)
                .query(AuditEntry::read)
                .optional();
    }
}
