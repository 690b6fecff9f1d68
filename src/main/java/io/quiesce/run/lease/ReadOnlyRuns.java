package io.quiesce.run.lease;

import io.quiesce.core.basics.Json;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Readiness;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the runs that hold no cluster lock. Thread-safe; works in the caller's transaction. */
@Component
public final class ReadOnlyRuns {

    private final JdbcClient jdbc;
    private final Clock clock;

    public ReadOnlyRuns(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    public void begin(Lease lease, ReadOnlyRun.Kind kind, boolean routine) {
        jdbc.sql(
                        """
                        insert into read_only_run
                            (root_id, cluster, runbook, person, reason, settings, taken_at, kind, routine, why)
                        values (?, ?, ?, ?, ?, ?, ?, ?, ?, '')""")
                .params(lease.runId(), lease.cluster(), lease.runbook(), lease.person(), lease.reason())
                .params(Json.write(lease.settings()), lease.takenAt().atOffset(ZoneOffset.UTC), kind.name(), routine)
                .update();
    }

    /** Stores the answer of an active run. Returns false if the run has one already: the first counts. */
    public boolean keepAnswer(String runId, Readiness.Answer answer, String why) {
        String sql =
                "update read_only_run set answer = ?, why = ? where root_id = ? and answer is null and ended_at is null";
        return jdbc.sql(sql).params(answer.name(), Finding.abridged(why), runId).update() == 1;
    }

    /** Returns false if the end was recorded before. */
    public boolean keepEnd(String runId) {
        return jdbc.sql("update read_only_run set ended_at = ? where root_id = ? and ended_at is null")
                        .params(OffsetDateTime.now(clock), runId)
                        .update()
                == 1;
    }

    public boolean contains(String runId) {
        return of(runId).isPresent();
    }

    public boolean is(String runId, ReadOnlyRun.Kind kind) {
        return of(runId).filter(run -> run.kind() == kind).isPresent();
    }

    public Optional<ReadOnlyRun> of(String runId) {
        return of(List.of(runId)).stream().findFirst();
    }

    /** Returns those of the given runs that are read-only. */
    public List<ReadOnlyRun> of(Collection<String> runIds) {
        return runIds.isEmpty()
                ? List.of()
                : jdbc.sql("select * from read_only_run where root_id in (:ids)")
                        .param("ids", runIds)
                        .query(ReadOnlyRuns::read)
                        .list();
    }

    public List<ReadOnlyRun> active() {
        return jdbc.sql("select * from read_only_run where ended_at is null order by taken_at")
                .query(ReadOnlyRuns::read)
                .list();
    }

    /** Returns the ids of the ended routine runs, except for children and the latest ones of each cluster and runbook. */
    public List<String> surplus(int latest) {
        String sql =
                """
                select root_id from (
                    select root_id, row_number() over (partition by cluster, runbook order by ended_at desc) as place
                    from read_only_run r where routine and ended_at is not null
                        and not exists (select 1 from child_run where child_id = r.root_id)) ended
                where place > ?""";
        return jdbc.sql(sql)
                .param(latest)
                .query((row, index) -> row.getString(1))
                .list();
    }

    private static ReadOnlyRun read(ResultSet row, int index) throws SQLException {
        String answer = row.getString("answer");
        OffsetDateTime ended = row.getObject("ended_at", OffsetDateTime.class);
        return new ReadOnlyRun(
                Leases.read(row, index),
                ReadOnlyRun.Kind.valueOf(row.getString("kind")),
                row.getBoolean("routine"),
                answer == null ? null : Readiness.Answer.valueOf(answer),
                row.getString("why"),
                ended == null ? null : ended.toInstant());
    }
}
