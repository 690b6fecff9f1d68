package io.quiesce.run.lock;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.database.SqlTimes;
import io.quiesce.record.transcript.Transcript;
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

/** Stores what runs have learnt: one JSON text for each run and {@link Memo}. Thread-safe. */
@Component
public final class Memos {

    private final SqlClient database;
    private final TransactionTemplate transaction;
    private final Transcript transcript;
    private final ClusterLocks locks;
    private final Clock clock;

    public Memos(
            JdbcClient jdbc,
            PlatformTransactionManager transactions,
            Transcript transcript,
            ClusterLocks locks,
            Clock clock) {
        this.database = new SqlClient(jdbc);
        this.transaction = new TransactionTemplate(transactions);
        this.transcript = transcript;
        this.locks = locks;
        this.clock = clock;
    }

    /** A run's value, and when it was first written. */
    public record Dated<T>(String runId, Instant madeAt, T value) {}

    public Memory forRun(String runId) {
        return new Memory(this, runId);
    }

    /** Returns the clusters on which a run has written this memo. */
    public List<String> findClusters(Memo<?> memo) {
        return database.sql("select distinct cluster from memo where name = ? order by cluster", memo.name())
                .list(String.class);
    }

    /** Returns the latest values of a cluster, the newest first. Read-only runs leave nothing for later runs. */
    public <T> List<Dated<T>> findLatest(Memo<T> memo, String cluster, int limit) {
        String sql = """
                select root_id, made_at, body from memo
                where name = ? and cluster = ? and root_id not in (select root_id from read_only_run)
                  and root_id not in (select root_id from waiting_run where not has_lock)
                order by made_at desc fetch first %s rows only""".formatted(limit);
        return database.sql(sql, memo.name(), cluster)
                .list((row, _) -> new Dated<>(
                        row.getString("root_id"), SqlTimes.read(row, "made_at"), memo.read(row.getString("body"))));
    }

    <T> Optional<T> find(String runId, Memo<T> memo) {
        return database.sql("select body from memo where root_id = ? and name = ?", runId, memo.name())
                .optional(String.class)
                .map(memo::read);
    }

    <T> void change(String runId, Memo<T> memo, UnaryOperator<T> change) {
        Runnable once = () ->
                transaction.executeWithoutResult(_ -> transcript.write(() -> changeUnderLock(runId, memo, change)));
        try {
            once.run();
        } catch (DuplicateKeyException somebodyWasFirst) {
            once.run();
        }
    }

    private <T> void changeUnderLock(String runId, Memo<T> memo, UnaryOperator<T> change) {
        Optional<T> stored = database.sql(
                        "select body from memo where root_id = ? and name = ? for update", runId, memo.name())
                .optional(String.class)
                .map(memo::read);
        String body = Json.write(change.apply(stored.orElse(memo.empty())));
        if (stored.isPresent()) {
            database.update("update memo set body = ? where root_id = ? and name = ?", body, runId, memo.name());
        } else {
            String sql = "insert into memo (root_id, name, cluster, made_at, body) values (?, ?, ?, ?, ?)";
            database.update(sql, runId, memo.name(), locks.requireByRun(runId).cluster(), clock.instant(), body);
        }
    }

    void delete(String runId, Memo<?> memo) {
        transcript.write(() -> database.update("delete from memo where root_id = ? and name = ?", runId, memo.name()));
    }

    /** Dates a run's memos to now. After a delayed start, they must rank above those of runs that ran meanwhile. */
    public void renew(String runId) {
        database.update("update memo set made_at = ? where root_id = ?", clock.instant(), runId);
    }
}
