package io.quiesce.automation.status;

import io.quiesce.core.database.SqlClient;
import java.util.List;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/**
 * The status runs that are due. Thread-safe; works in the caller's transaction. A method that returns a
 * boolean returns true for only one of several engines.
 */
@Component
final class StatusQueue {

    /** A lock in the state {@code unknown} outlives its run until an administrator releases it. */
    static final String DUE_AFTER_RUN =
            "status_run is null and root_id not in (select root_id from lease where state <> 'unknown')";

    private final SqlClient database;

    StatusQueue(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    record Request(String cluster, String person) {}

    /** A run that has held the cluster lock. */
    record AfterRun(String cluster, String runId) {}

    List<Request> findRequests() {
        return database.sql("select cluster, person from status_request").list(Request.class);
    }

    boolean take(Request request) {
        String sql = "delete from status_request where cluster = ?";
        return database.update(sql, request.cluster()) > 0;
    }

    void enqueue(AfterRun run) {
        database.update("insert into state_after (root_id, cluster) values (?, ?)", run.runId(), run.cluster());
    }

    List<AfterRun> findDueAfterRuns() {
        return database.sql("select cluster, root_id as run_id from state_after where " + DUE_AFTER_RUN
                        + " order by root_id")
                .list(AfterRun.class);
    }

    /** Reserves the row until {@link #assignStatusRun} names its status run, in the same transaction. */
    boolean take(AfterRun run) {
        String sql = "update state_after set status_run = '' where root_id = ? and status_run is null";
        return database.update(sql, run.runId()) > 0;
    }

    void assignStatusRun(AfterRun run, String statusRun) {
        database.update("update state_after set status_run = ? where root_id = ?", statusRun, run.runId());
    }
}
