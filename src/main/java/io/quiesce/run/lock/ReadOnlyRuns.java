package io.quiesce.run.lock;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.RecordMapper;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Readiness;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.RowMapper;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the runs that hold no cluster lock. Thread-safe; works in the caller's transaction. */
@Component
public final class ReadOnlyRuns {

    private static final String SELECT = "select root_id as run_id, " + ClusterLocks.COLUMNS
            + ", kind, routine, answer, why, ended_at from read_only_run ";

    private static final RowMapper<ReadOnlyRun> MAPPER = RecordMapper.of(ReadOnlyRun.class, ClusterLocks.PARSERS);

    private final SqlClient database;
    private final Clock clock;

    public ReadOnlyRuns(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    public void begin(ClusterLock lock, ReadOnlyRun.Kind kind, boolean routine) {
        String sql = """
                insert into read_only_run
                    (root_id, cluster, runbook, person, reason, settings, taken_at, kind, routine, why)
                values (?, ?, ?, ?, ?, ?, ?, ?, ?, '')""";
        database.update(
                sql,
                lock.runId(),
                lock.cluster(),
                lock.runbook(),
                lock.person(),
                lock.reason(),
                Json.write(lock.settings()),
                lock.takenAt(),
                kind,
                routine);
    }

    /** Stores the answer of an active run. Returns false if the run has one already: the first counts. */
    public boolean saveAnswer(String runId, Readiness.Answer answer, String why) {
        String sql =
                "update read_only_run set answer = ?, why = ? where root_id = ? and answer is null and ended_at is null";
        return database.update(sql, answer, Finding.abridged(why), runId) == 1;
    }

    /** Returns false if the end was recorded before. */
    public boolean saveEnd(String runId) {
        String sql = "update read_only_run set ended_at = ? where root_id = ? and ended_at is null";
        return database.update(sql, clock.instant(), runId) == 1;
    }

    public boolean contains(String runId) {
        return find(runId).isPresent();
    }

    public boolean hasKind(String runId, ReadOnlyRun.Kind kind) {
        return find(runId).filter(run -> run.kind() == kind).isPresent();
    }

    public Optional<ReadOnlyRun> find(String runId) {
        return findAll(List.of(runId)).stream().findFirst();
    }

    /** Returns those of the given runs that are read-only. */
    public List<ReadOnlyRun> findAll(Collection<String> runIds) {
        return runIds.isEmpty()
                ? List.of()
                : database.sql(SELECT + "where root_id in (:ids)")
                        .param("ids", runIds)
                        .list(MAPPER);
    }

    public List<ReadOnlyRun> findActive() {
        return database.sql(SELECT + "where ended_at is null order by taken_at").list(MAPPER);
    }

    /** Returns the ids of the ended routine runs, except for children and the latest ones of each cluster and runbook. */
    public List<String> findSurplus(int latest) {
        String sql = """
                select root_id from (
                    select root_id, row_number() over (partition by cluster, runbook order by ended_at desc) as place
                    from read_only_run r where routine and ended_at is not null
                        and not exists (select 1 from child_run where child_id = r.root_id)) ended
                where place > ?""";
        return database.sql(sql, latest).list(String.class);
    }
}
