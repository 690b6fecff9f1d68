package io.quiesce.record.transcript;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * The bug reports of runs, each in two forms: as it is, and masked. A run may write several; they are numbered from 1.
 * Thread-safe.
 */
@Component
public final class BugReports {

    private static final int MAX_TITLE = 1_000;

    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final Transcript transcript;
    private final Clock clock;

    BugReports(JdbcClient jdbc, TransactionTemplate transaction, Transcript transcript, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.transaction = transaction;
        this.transcript = transcript;
        this.clock = clock;
    }

    /** A stored report without its content. */
    public record BugReportSummary(int number, Instant at, String title) {}

    /**
     * Stores a report and adds a note to the run. Does nothing if the same work item has already stored one, so a
     * step repeated after a crash reports once.
     *
     * @param begun when the work item began
     * @param note builds the note from the report's number
     */
    public void save(
            String runId, Instant begun, BugReportText unmasked, BugReportText masked, IntFunction<String> note) {
        String count = "select count(*) from bug_report where root_id = ? and begun_at = ?";
        transaction.executeWithoutResult(status -> {
            if (database.sql(count, runId, begun).single(Integer.class) == 0) {
                List<BugReportSummary> newestFirst = findByRun(runId);
                int number = newestFirst.isEmpty() ? 1 : newestFirst.get(0).number() + 1;
                insert(runId, number, false, begun, unmasked);
                insert(runId, number, true, begun, masked);
                transcript.note(runId, note.apply(number));
            }
        });
    }

    private void insert(String runId, int number, boolean masked, Instant begun, BugReportText form) {
        String whole = storable(form.title());
        String title = whole.substring(0, Math.min(whole.length(), MAX_TITLE));
        String sql = """
                insert into bug_report (root_id, no, masked, begun_at, made_at, title, markdown)
                values (?, ?, ?, ?, ?, ?, ?)""";
        database.update(sql, runId, number, masked, begun, Instant.now(clock), title, storable(form.markdown()));
        new TreeMap<>(form.logs())
                .forEach((path, text) -> database.update(
                        "insert into bug_report_log (root_id, no, masked, path, text) values (?, ?, ?, ?, ?)",
                        runId,
                        number,
                        masked,
                        path,
                        storable(text)));
    }

    /** Hides known secrets, even in the unmasked report. */
    private static String storable(String text) {
        return Transcript.storable(SecretMask.KNOWN.hide(text));
    }

    /** The reports of a run, the newest first. */
    public List<BugReportSummary> findByRun(String runId) {
        String sql = """
                select no as number, made_at as at, title from bug_report
                where root_id = ? and not masked order by no desc""";
        return database.sql(sql, runId).list(BugReportSummary.class);
    }

    /** A report of a run in one of its forms; empty if there is no such report. */
    public Optional<BugReportText> find(String runId, int number, boolean masked) {
        String sql = "select title, markdown from bug_report where root_id = ? and no = ? and masked = ?";
        return database.sql(sql, runId, number, masked)
                .optional((row, index) -> new BugReportText(
                        row.getString("title"), row.getString("markdown"), logs(runId, number, masked)));
    }

    private Map<String, String> logs(String runId, int number, boolean masked) {
        String sql = "select path, text from bug_report_log where root_id = ? and no = ? and masked = ?";
        return new TreeMap<>(database.sql(sql, runId, number, masked).toMap(String.class, String.class));
    }
}
