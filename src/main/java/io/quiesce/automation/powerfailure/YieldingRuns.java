package io.quiesce.automation.powerfailure;

import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the runs that a power failure is ending. Uses the caller's transaction. */
@Component
final class YieldingRuns {

    /** @param reported the cluster or site whose shutdown waits for the run */
    record Yielding(String run, String reported, String reportedBy, Instant since) {}

    private final JdbcClient jdbc;
    private final Clock clock;

    YieldingRuns(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    /** @throws org.springframework.dao.DuplicateKeyException if the run yields already */
    void add(String run, PowerReport report) {
        jdbc.sql("insert into yielding_run (root_id, reported, reported_by, since) values (?, ?, ?, ?)")
                .params(run, report.cluster(), report.person(), OffsetDateTime.now(clock))
                .update();
    }

    /** Whether this run or its parent yields. */
    boolean contains(String run) {
        String sql =
                "select count(*) from yielding_run where root_id = ? or root_id in (select parent_id from child_run where child_id = ?)";
        return jdbc.sql(sql).params(run, run).query(Long.class).single() > 0;
    }

    List<Yielding> all() {
        return jdbc.sql("select * from yielding_run order by since")
                .query((row, index) -> new Yielding(
                        row.getString("root_id"),
                        row.getString("reported"),
                        row.getString("reported_by"),
                        row.getObject("since", OffsetDateTime.class).toInstant()))
                .list();
    }

    void remove(String run) {
        jdbc.sql("delete from yielding_run where root_id = ?").param(run).update();
    }
}
