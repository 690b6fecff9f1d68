package io.quiesce.automation.status;

import io.quiesce.core.basics.Json;
import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** The known state of each cluster, and the way to ask for a new one. Reading it contacts no host. Thread-safe. */
@Component
public final class ClusterStatus {

    private final SqlClient database;

    ClusterStatus(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /** Returns the newest state; empty if the cluster was never checked. A run may have changed the cluster since. */
    public Optional<ClusterState> findLatest(String cluster) {
        String sql =
                "select body from cluster_state where cluster = ? order by checked_at desc fetch first 1 rows only";
        return database.sql(sql, cluster).optional(String.class).map(ClusterStatus::read);
    }

    /** Returns the newest state of each cluster that has one, by name. */
    public Map<String, ClusterState> findAll() {
        Map<String, ClusterState> states = new TreeMap<>();
        database.sql("select body from cluster_state order by checked_at").list(String.class).stream()
                .map(ClusterStatus::read)
                .forEach(state -> states.put(state.cluster(), state));
        return states;
    }

    /** Returns the state that was taken right after a run that held the cluster lock. It never changes. */
    public Optional<ClusterState> findAfterRun(String runId) {
        return database.sql("select body from state_after where root_id = ? and body is not null", runId)
                .optional(String.class)
                .map(ClusterStatus::read);
    }

    /** Returns {@link #findAfterRun} for each of these runs that has a state, by run id. */
    public Map<String, ClusterState> findAfterRuns(List<String> runIds) {
        Map<String, ClusterState> states = new TreeMap<>();
        if (!runIds.isEmpty()) {
            database.sql("select root_id, body from state_after where root_id in (:ids) and body is not null")
                    .param("ids", runIds)
                    .forEachRow(row -> {
                        states.put(row.getString(1), read(row.getString(2)));
                    });
        }
        return states;
    }

    /** Whether {@link #findAfterRun} is still to come. */
    public boolean isAwaitedAfter(String runId) {
        String sql = "select count(*) from state_after where root_id = ? and body is null";
        return database.sql(sql, runId).single(Long.class) > 0;
    }

    /** Returns the clusters whose status run is in progress or about to start. */
    public Set<String> beingChecked() {
        String sql = "select cluster from read_only_run where kind = 'STATUS' and ended_at is null"
                + " union select cluster from status_request" + " union select cluster from state_after where "
                + StatusQueue.DUE_AFTER_RUN;
        return Set.copyOf(database.sql(sql).list(String.class));
    }

    public boolean isBeingChecked(String cluster) {
        return beingChecked().contains(cluster);
    }

    /**
     * Asks for a status run that begins after this call. Requests share a run while it has not begun. Call this for a
     * cluster of the inventory. On PostgreSQL, a request at the same instant makes the caller's transaction fail.
     *
     * @param person a login, or a name of {@link io.quiesce.core.basics.Starter}
     */
    public void request(String cluster, String person) {
        String waits = "select count(*) from status_request where cluster = ?";
        if (database.sql(waits, cluster).single(Long.class) > 0) {
            return;
        }
        try {
            database.update("insert into status_request (cluster, person) values (?, ?)", cluster, person);
        } catch (DuplicateKeyException waiting) {
            // the request that waits will answer this one too
        }
    }

    /** Stores a state, also for the runs that wait for it. It becomes the latest unless a later status run has ended. */
    void save(ClusterState found) {
        ClusterState state = findLatest(found.cluster())
                .filter(previous -> !previous.checkedAt().isAfter(found.checkedAt()))
                .map(found::following)
                .orElse(found);
        String body = Json.write(state);
        Instant at = state.checkedAt();
        database.update("delete from cluster_state where cluster = ? and checked_at <= ?", state.cluster(), at);
        database.update(
                "insert into cluster_state (status_run, cluster, checked_at, body) values (?, ?, ?, ?)",
                state.runId(),
                state.cluster(),
                at,
                body);
        database.update("update state_after set body = ? where status_run = ?", body, state.runId());
    }

    private static ClusterState read(String body) {
        return Json.read("the state of a cluster", body, ClusterState.class);
    }
}
