package io.quiesce.record.transcript.earlier;

import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditRows;
import io.quiesce.record.transcript.DecisionEvents;
import io.quiesce.record.transcript.DecisionEvents.DatedEvent;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.stereotype.Component;

/**
 * A migration that imports the decisions of earlier runs into the audit log, and the starts of those that hold a lock.
 * Flyway runs it once, in one transaction, however many engines start.
 */
@Component
final class EventsOfEarlierRuns extends BaseJavaMigration {

    @Override
    protected void init() {
        extractVersionAndDescription("V56.1__events_of_earlier_runs", "V", false);
    }

    @Override
    public void migrate(Context context) {
        JdbcClient jdbc = JdbcClient.create(new SingleConnectionDataSource(context.getConnection(), true));
        AuditRows log = new AuditRows(jdbc);
        // the later events of these runs take their cluster and runbook from their start
        starts(jdbc).forEach(start -> log.insertImported(start.at(), start.event()));
        jdbc.sql("select root_id from decision group by root_id order by min(no)")
                .query(String.class)
                .list()
                .forEach(runId -> importDecisions(jdbc, log, runId));
    }

    private static List<DatedEvent> starts(JdbcClient jdbc) {
        return jdbc.sql("select * from lease where site_run is null order by taken_at")
                .query((row, index) -> new DatedEvent(
                        row.getObject("taken_at", OffsetDateTime.class).toInstant(),
                        AuditEvent.of(
                                        AuditKind.RUN_STARTED,
                                        row.getString("person"),
                                        "Started " + row.getString("runbook"))
                                .withRun(row.getString("root_id"))
                                .withRunbook(row.getString("runbook"))
                                .withCluster(row.getString("cluster"))
                                .withComment(row.getString("reason"))))
                .list();
    }

    private static void importDecisions(JdbcClient jdbc, AuditRows log, String runId) {
        String cluster = first(jdbc, "select cluster from plan where root_id = ?", runId)
                .or(() -> first(jdbc, "select cluster from command where root_id = ?", runId))
                .orElse("");
        String runbook = first(jdbc, "select runbook from work where root_id = ? and instance_id = root_id", runId)
                .or(() -> first(jdbc, "select runbook from path where root_id = ? and instance_id = root_id", runId))
                .orElse("");
        DecisionEvents events = new DecisionEvents(jdbc, runId, UntypedDecisions.findByRun(jdbc, runId));
        jdbc.sql("select no from decision where root_id = ? order by no").param(runId).query(Long.class).list().stream()
                .map(events::toEvent)
                .forEach(each -> log.insertImported(
                        each.at(), each.event().withCluster(cluster).withRunbook(runbook)));
    }

    private static Optional<String> first(JdbcClient jdbc, String select, String runId) {
        return jdbc.sql(select + " fetch first 1 rows only")
                .param(runId)
                .query(String.class)
                .optional();
    }
}
