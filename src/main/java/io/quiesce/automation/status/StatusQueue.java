package io.quiesce.automation.status;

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

    private final JdbcClient jdbc;

    StatusQueue(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    record Request(String cluster, String person) {}

    /** A run that has held the cluster lock. */
    record AfterRun(String cluster, String runId) {}

    List<Request> requests() {
        return jdbc.sql("select cluster, person from status_request")
                .query(Request.class)
                .list();
    }

    boolean take(Request request) {
        String sql = "delete from status_request where cluster = ?";
        return jdbc.sql(sql).param(request.cluster()).update() > 0;
    }

    void await(AfterRun run) {
        jdbc.sql("insert into state_after (root_id, cluster) values (?, ?)")
                .params(run.runId(), run.cluster())
                .update();
    }

    List<AfterRun> dueAfterRuns() {
        return jdbc.sql("select cluster, root_id as runId from state_after where " + DUE_AFTER_RUN
                        + " order by root_id")
                .query(AfterRun.class)
                .list();
    }

    /** Reserves the row until {@link #answerWith} names its status run, in the same transaction. */
    boolean take(AfterRun run) {
        String sql = "update state_after set status_run = '' where root_id = ? and status_run is null";
        return jdbc.sql(sql).param(run.runId()).update() > 0;
    }

    void answerWith(AfterRun run, String statusRun) {
        jdbc.sql("update state_after set status_run = ? where root_id = ?")
                .params(statusRun, run.runId())
                .update();
    }
}
