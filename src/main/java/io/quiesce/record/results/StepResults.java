package io.quiesce.record.results;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the results of steps. A run has at most one open result of each kind. Thread-safe. */
@Component
public final class StepResults {

    private static final String SUMMARIES = """
            select no, step, instance_id, changed_at as at, kind, title, summary, row_count, ok_count, closed
            from step_result where root_id = ? order by no""";

    private final SqlClient database;
    private final Transcript transcript;
    private final AuditLog audit;
    private final Clock clock;

    StepResults(JdbcClient jdbc, Transcript transcript, AuditLog audit, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
        this.audit = audit;
        this.clock = clock;
    }

    /** Returns the results of a run without their rows, the oldest first. */
    public List<ResultSummary> findSummaries(String runId) {
        return database.sql(SUMMARIES, runId).list(ResultSummary.class);
    }

    /** Returns empty if the run has no result with this number. */
    public Optional<StepResult> find(String runId, long no) {
        return findSummaries(runId).stream()
                .filter(header -> header.no() == no)
                .findFirst()
                .map(this::withRows);
    }

    /** Returns the results of a run, the oldest first. */
    public List<StepResult> findAll(String runId) {
        return findSummaries(runId).stream().map(this::withRows).toList();
    }

    /** Returns the rows of the run's open result of this kind; none if it has no such result. */
    public List<ResultRow> findOpenRows(String runId, String kind) {
        return findOpen(runId, kind::equals)
                .flatMap(header -> withRows(header).rows().stream())
                .toList();
    }

    private Stream<ResultSummary> findOpen(String runId, Predicate<String> kinds) {
        return findSummaries(runId).stream().filter(header -> !header.closed() && kinds.test(header.kind()));
    }

    /** Makes the run's open result of this kind final, if it has one, and copies it into the audit log. */
    public void close(Origin origin, String kind) {
        findOpen(origin.runId(), kind::equals).forEach(header -> close(origin.runId(), header.no(), origin.person()));
    }

    private void close(String runId, long no, String person) {
        transcript.write(() -> {
            if (database.update("update step_result set closed = true where no = ? and not closed", no) > 0) {
                ResultEvents.toAuditEvents(find(runId, no).orElseThrow(), person)
                        .forEach(event -> audit.record(event.withRun(runId)));
            }
        });
    }

    /** Closes the results that a run leaves unfinished, in the transaction that ends the run. */
    public void closeAll(String runId, String person) {
        findOpen(runId, any -> true).forEach(header -> close(runId, header.no(), person));
    }

    private StepResult withRows(ResultSummary header) {
        String body = database.sql("select body from step_result where no = ?", header.no())
                .single(String.class);
        ResultTable table = Json.read("the result of a step", body, ResultTable.class);
        return new StepResult(header, table.columns(), table.rows());
    }

    /** Replaces the run's open result of this kind, or adds one. */
    public void save(Origin origin, ResultTable table) {
        String update = """
                update step_result set instance_id = (select instance_id from work where id = ?), step = ?, title = ?,
                    summary = ?, row_count = ?, ok_count = ?, changed_at = ?, body = ?
                where root_id = ? and kind = ? and not closed""";
        String insert = """
                insert into step_result (instance_id, step, title, summary, row_count, ok_count, changed_at, body,
                    root_id, kind, closed)
                values ((select instance_id from work where id = ?), ?, ?, ?, ?, ?, ?, ?, ?, ?, false)""";
        Object[] values = {
            origin.workId(),
            origin.step(),
            table.title(),
            table.summary(),
            table.rows().size(),
            table.rows().stream().filter(ResultRow::ok).count(),
            clock.instant(),
            Json.write(table.withoutSecrets()),
            origin.runId(),
            table.kind()
        };
        transcript.write(() -> {
            if (database.update(update, values) == 0) {
                database.update(insert, values);
            }
        });
    }

    /** Turns a result into audit events, so that its evidence outlives the run. Pure. */
    private static final class ResultEvents {

        /** Returns an event for each row, and then one for the summary. The problems come last, and so top the page. */
        static List<AuditEvent> toAuditEvents(StepResult result, String person) {
            ResultSummary header = result.header();
            List<AuditEvent> events = new ArrayList<>();
            events.add(event(AuditKind.STEP_RESULT, person, header.title() + ": " + header.summary(), header)
                    .with("ok", header.okCount() == header.rowCount())
                    .with("rowCount", header.rowCount())
                    .with("okCount", header.okCount()));
            for (ResultRow row : result.rows()) {
                AuditEvent event = event(AuditKind.STEP_EVIDENCE, person, row.text(), header)
                        .withNode(row.node())
                        .with("ok", row.ok())
                        .with("object", row.key());
                for (ResultColumn column : result.columns()) {
                    event = event.with(column.key(), row.cell(column.key()));
                }
                events.add(event);
            }
            Collections.reverse(events);
            return events;
        }

        private static AuditEvent event(AuditKind kind, String person, String text, ResultSummary header) {
            return AuditEvent.of(kind, person, text)
                    .with("result", header.no())
                    .with("resultKind", header.kind())
                    .with("title", header.title())
                    .with("step", header.step());
        }
    }
}
