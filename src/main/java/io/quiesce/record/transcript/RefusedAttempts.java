package io.quiesce.record.transcript;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.SqlClient;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Records refused requests. Commits in its own transaction, because the request is rolled back. Thread-safe. */
@Component
public final class RefusedAttempts {

    private static final Duration RECENT = Duration.ofDays(1);

    private final SqlClient database;
    private final Transcript transcript;
    private final TransactionTemplate ownTransaction;
    private final Clock clock;
    private final AuditLog audit;

    RefusedAttempts(
            JdbcClient jdbc,
            Transcript transcript,
            PlatformTransactionManager transactions,
            Clock clock,
            AuditLog audit) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
        this.ownTransaction = new TransactionTemplate(transactions);
        this.ownTransaction.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        this.clock = clock;
        this.audit = audit;
    }

    /** A refused attempt that belongs to no run. */
    public record RefusedAttempt(Instant at, String person, String text) {}

    /**
     * Keeps an attempt in the notes of its run, or in the list of those without a run.
     *
     * @param why the sentence that the person was told
     */
    public void save(Optional<String> runId, String person, String why) {
        save(runId, "", person, why, why);
    }

    /**
     * Like {@link #save(Optional, String, String)}. If a person causes a flood of refusals, further ones are only
     * counted in the audit log.
     *
     * @param cluster empty if it is unknown, or that of the run
     * @param brief the sentence for the audit log, which must not contain a host's output
     */
    public void save(Optional<String> runId, String cluster, String person, String why, String brief) {
        audit.recordAtOnce(AuditEvent.of(AuditKind.REFUSED, person, "Was refused: " + brief)
                .withRun(runId.orElse(""))
                .withCluster(cluster));
        if (audit.isFlood(AuditKind.REFUSED, person)) {
            return;
        }
        ownTransaction.executeWithoutResult(status -> {
            if (runId.isPresent()) {
                transcript.note(runId.get(), person, "%s was refused: %s".formatted(person, why));
            } else {
                insert(person, why);
            }
        });
    }

    private void insert(String person, String why) {
        if (Starter.isAutomatic(person)) {
            // a timer repeats its attempt without end
            database.update("delete from refused_attempt where person = ? and text = ?", person, Transcript.cut(why));
        }
        database.update(
                "insert into refused_attempt (refused_at, person, text) values (?, ?, ?)",
                Instant.now(clock),
                person,
                Transcript.cut(why));
    }

    /** Returns up to 100 timer starts that were refused in the last 24 hours, the newest first. */
    public List<RefusedAttempt> findRecentTimerStarts() {
        String sql = """
                select refused_at as at, person, text from refused_attempt
                where person = ? and refused_at > ? order by no desc limit 100""";
        return database.sql(sql, Starter.TIMER, Instant.now(clock).minus(RECENT))
                .list(RefusedAttempt.class);
    }

    /** Returns the latest attempts that belong to no run, the newest first. */
    public List<RefusedAttempt> findLatest(int limit) {
        String sql = "select refused_at as at, person, text from refused_attempt order by no desc limit %s";
        return database.sql(sql.formatted(limit)).list(RefusedAttempt.class);
    }
}
