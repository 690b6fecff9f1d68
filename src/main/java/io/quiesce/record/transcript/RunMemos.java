package io.quiesce.record.transcript;

import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Stores a run's memos for later steps and runs: one JSON text per kind, in the caller's format. Thread-safe. */
@Component
public final class RunMemos {

    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final Transcript transcript;

    RunMemos(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock, Transcript transcript) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    /** Returns the run's memo; empty if none has been written. */
    public Optional<String> find(MemoKind kind, String runId) {
        String sql = "select body from %s where root_id = ?".formatted(kind.table);
        return database.sql(sql, runId).optional(String.class);
    }

    /**
     * Updates a run's memo under a row lock.
     *
     * @param initial the text that is passed to {@code change} if the run has no memo yet
     */
    public void change(MemoKind kind, String runId, String cluster, String initial, UnaryOperator<String> change) {
        Runnable once = () -> transaction.executeWithoutResult(
                status -> transcript.write(() -> changeUnderLock(kind, runId, cluster, initial, change)));
        try {
            once.run();
        } catch (DuplicateKeyException somebodyWasFirst) {
            once.run();
        }
    }

    private void changeUnderLock(
            MemoKind kind, String runId, String cluster, String initial, UnaryOperator<String> change) {
        String sql = "select body from %s where root_id = ? for update".formatted(kind.table);
        Optional<String> body = database.sql(sql, runId).optional(String.class);
        if (body.isPresent()) {
            database.update(
                    "update %s set body = ? where root_id = ?".formatted(kind.table), change.apply(body.get()), runId);
        } else {
            database.update(
                    "insert into %s (root_id, cluster, made_at, body) values (?, ?, ?, ?)".formatted(kind.table),
                    runId,
                    cluster,
                    Instant.now(clock),
                    change.apply(initial));
        }
    }

    /** Dates a run's memos to now. After a delayed start, they must rank above those of runs that ran meanwhile. */
    public void renew(String runId) {
        for (MemoKind kind : MemoKind.values()) {
            database.update(
                    "update %s set made_at = ? where root_id = ?".formatted(kind.table), Instant.now(clock), runId);
        }
    }

    /** Deletes a run's memo, if it has one. */
    public void forget(MemoKind kind, String runId) {
        String sql = "delete from %s where root_id = ?".formatted(kind.table);
        transcript.write(() -> database.update(sql, runId));
    }

    /** A run's memo, and when it was first written. */
    public record DatedMemo(String runId, Instant madeAt, String body) {}

    /** Returns the clusters that have memos of this kind. */
    public List<String> findClusters(MemoKind kind) {
        String sql = "select distinct cluster from %s order by cluster".formatted(kind.table);
        return database.sql(sql).list(String.class);
    }

    /** Returns the latest memos of a cluster, the newest first. Read-only runs leave nothing for later runs. */
    public List<DatedMemo> findLatest(MemoKind kind, String cluster, int limit) {
        String sql = """
                select root_id as run_id, made_at, body from %s
                where cluster = ? and root_id not in (select root_id from read_only_run)
                and root_id not in (select root_id from waiting_run where not has_lock)
                order by made_at desc fetch first %s rows only""".formatted(kind.table, limit);
        return database.sql(sql, cluster).list(DatedMemo.class);
    }
}
