package io.quiesce.run.lease;

import io.quiesce.core.command.Target;
import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores the hosts that Quiesce has left out of the latest shutdown of their cluster. Works in the caller's transaction. */
@Component
public final class LeftOutRows {

    private final JdbcClient jdbc;
    private final Clock clock;

    LeftOutRows(JdbcClient jdbc, Clock clock) {
        this.jdbc = jdbc;
        this.clock = clock;
    }

    public void clear(String cluster) {
        jdbc.sql("delete from left_out_host where cluster = ?").param(cluster).update();
    }

    public void add(String runId, String cluster, String node) {
        jdbc.sql("delete from left_out_host where cluster = ? and node = ?")
                .params(cluster, node)
                .update();
        jdbc.sql("insert into left_out_host (cluster, node, root_id, left_out_at) values (?, ?, ?, ?)")
                .params(cluster, node, runId, OffsetDateTime.now(clock))
                .update();
    }

    /** Returns when each host was left out of this run or of one of its children. */
    public Map<Target, Instant> of(String runId) {
        String sql =
                """
                select cluster, node, left_out_at from left_out_host
                where root_id = ? or root_id in (select child_id from child_run where parent_id = ?)""";
        Map<Target, Instant> hosts = new HashMap<>();
        jdbc.sql(sql).params(runId, runId).query(row -> {
            hosts.put(
                    new Target(row.getString(1), row.getString(2)),
                    row.getObject(3, OffsetDateTime.class).toInstant());
        });
        return hosts;
    }
}
