package io.quiesce.automation.silences;

import io.quiesce.core.database.EngineViews;
import io.quiesce.core.database.SqlClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which run silences the monitoring alerts of which node. Thread-safe. */
@Component
final class SilenceRows {

    private static final String SELECT =
            "select cluster, node, root_id as run_id, silence_id as id, ends_at, is_long, revision from silence ";

    private final SqlClient database;

    SilenceRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /** Assigns the node's silence to the run. Returns false if the run already owns it. */
    boolean assign(String cluster, String node, String runId, Instant now) {
        Optional<String> owner = database.sql(
                        "select root_id from silence where cluster = ? and node = ?", cluster, node)
                .optional(String.class);
        if (owner.equals(Optional.of(runId))) {
            return false;
        }
        String sql = owner.isPresent()
                ? "update silence set root_id = ?, ends_at = ?, is_long = false, is_noted = false, revision = revision + 1 where cluster = ? and node = ?"
                : "insert into silence (root_id, ends_at, cluster, node) values (?, ?, ?, ?)";
        return database.update(sql, runId, now, cluster, node) > 0;
    }

    List<Silence> findAll() {
        return database.sql(SELECT + "order by cluster, node").list(Silence.class);
    }

    /** Returns false if another engine, or a run, has touched the silence since it was read. */
    boolean claim(Silence silence) {
        String sql = "update silence set revision = revision + 1 where cluster = ? and node = ? and revision = ?";
        return database.update(sql, silence.cluster(), silence.node(), silence.revision()) > 0;
    }

    void save(Silence claimed, String runId, String id, Instant endsAt, boolean isLong) {
        database.update(
                "update silence set silence_id = ? where cluster = ? and node = ?",
                id,
                claimed.cluster(),
                claimed.node());
        database.update(
                "update silence set root_id = ?, ends_at = ?, is_long = ? where cluster = ? and node = ? and root_id = ?",
                runId,
                endsAt,
                isLong,
                claimed.cluster(),
                claimed.node(),
                claimed.runId());
    }

    void remove(Silence claimed) {
        String sql = "delete from silence where cluster = ? and node = ? and root_id = ?";
        database.update(sql, claimed.cluster(), claimed.node(), claimed.runId());
    }

    /** Marks that the run has a note about a failed silence. Returns true only the first time. */
    boolean noteFailure(String runId) {
        return database.update("update silence set is_noted = true where root_id = ? and not is_noted", runId) > 0;
    }

    /** Returns the runs that have an open question or an incident. */
    Set<String> findWaitingRuns() {
        String sql = "select run from %s t union select run from %s i where run is not null"
                .formatted(EngineViews.TASKS, EngineViews.INCIDENTS);
        return Set.copyOf(database.sql(sql).list(String.class));
    }
}
