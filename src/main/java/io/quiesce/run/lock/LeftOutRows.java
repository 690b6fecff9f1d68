package io.quiesce.run.lock;

import io.quiesce.core.command.Target;
import io.quiesce.core.database.SqlClient;
import java.time.Clock;
import java.time.Instant;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the hosts that Quiesce has left out of the latest shutdown of their cluster. Works in the caller's transaction. */
@Component
public final class LeftOutRows {

    private final SqlClient database;
    private final Clock clock;

    LeftOutRows(JdbcClient jdbc, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.clock = clock;
    }

    public void clear(String cluster) {
        database.update("delete from left_out_host where cluster = ?", cluster);
    }

    public void add(String runId, String cluster, String node) {
        database.update("delete from left_out_host where cluster = ? and node = ?", cluster, node);
        database.update(
                "insert into left_out_host (cluster, node, root_id, left_out_at) values (?, ?, ?, ?)",
                cluster,
                node,
                runId,
                clock.instant());
    }

    /** Returns when each host was left out of this run or of one of its children. */
    public Map<Target, Instant> findByRun(String runId) {
        String sql = """
                select cluster, node, left_out_at from left_out_host
                where root_id = ? or root_id in (select child_id from child_run where parent_id = ?)""";
        return database.sql(sql, runId, runId).toMap(Target.class, Instant.class);
    }
}
