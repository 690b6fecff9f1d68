package io.quiesce.record.results;

import io.quiesce.core.basics.Json;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the results of steps. A run has at most one open result of each kind. Thread-safe. */
@Component
public final class StepResults {

    private static final String SUMMARIES =
            """
            select no, step, instance_id, changed_at as at, kind, title, summary, row_count, ok_count, closed
            from step_result where root_id = ? order by no""";

    private final JdbcClient jdbc;
    private final Transcript transcript;
    private final Clock clock;

    StepResults(JdbcClient jdbc, Transcript transcript, Clock clock) {
        this.jdbc = jdbc;
        this.transcript = transcript;
        this.clock = clock;
    }

    /** Returns the results of a run without their rows, the oldest first. */
    public List<ResultSummary> findSummaries(String runId) {
        return jdbc.sql(SUMMARIES).param(runId).query(ResultSummary.class).list();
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

    private StepResult withRows(ResultSummary header) {
        String body = jdbc.sql("select body from step_result where no = ?")
                .param(header.no())
                .query(String.class)
                .single();
        ResultTable table = Json.read("the result of a step", body, ResultTable.class);
        return new StepResult(header, table.columns(), table.rows());
    }

    /** Replaces the run's open result of this kind, or adds one. */
    public void save(Origin origin, ResultTable table) {
        String update =
                """
                update step_result set instance_id = (select instance_id from work where id = ?), step = ?, title = ?,
                    summary = ?, row_count = ?, ok_count = ?, changed_at = ?, body = ?
                where root_id = ? and kind = ? and not closed""";
        String insert =
                """
                insert into step_result (instance_id, step, title, summary, row_count, ok_count, changed_at, body,
                    root_id, kind, closed)
                values ((select instance_id from work where id = ?), ?, ?, ?, ?, ?, ?, ?, ?, ?, false)""";
        List<Object> values = List.of(
                origin.workId(),
                origin.step(),
                table.title(),
                table.summary(),
                table.rows().size(),
                table.rows().stream().filter(ResultRow::ok).count(),
                clock.instant().atOffset(ZoneOffset.UTC),
                Json.write(table.withoutSecrets()),
                origin.runId(),
                table.kind());
        transcript.write(() -> {
            if (jdbc.sql(update).params(values).update() == 0) {
                jdbc.sql(insert).params(values).update();
            }
        });
    }
}
