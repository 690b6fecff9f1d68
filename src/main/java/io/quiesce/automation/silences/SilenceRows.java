package io.quiesce.automation.silences;

import io.quiesce.core.database.EngineViews;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores which run silences the monitoring alerts of which node. Thread-safe. */
@Component
final class SilenceRows {

    private final JdbcClient jdbc;

    SilenceRows(JdbcClient jdbc) {
        this.jdbc = jdbc;
    }

    /** Assigns the node's silence to the run. Returns false if the run already owns it. */
    boolean want(String cluster, String node, String runId, Instant now) {
        Optional<String> owner = jdbc.sql("select root_id from silence where cluster = ? and node = ?")
                .params(cluster, node)
                .query(String.class)
                .optional();
        if (owner.equals(Optional.of(runId))) {
            return false;
        }
        String sql = owner.isPresent()
                ? "update silence set root_id = ?, ends_at = ?, is_long = false, is_noted = false, revision = revision + 1 where cluster = ? and node = ?"
                : "insert into silence (root_id, ends_at, cluster, node) values (?, ?, ?, ?)";
        return jdbc.sql(sql)
                        .params(runId, now.atOffset(ZoneOffset.UTC), cluster, node)
                        .update()
                > 0;
    }

    List<Silence> all() {
        return jdbc.sql("select * from silence order by cluster, node")
                .query((row, index) -> new Silence(
                        row.getString("cluster"),
                        row.getString("node"),
                        row.getString("root_id"),
                        row.getString("silence_id"),
                        row.getObject("ends_at", OffsetDateTime.class).toInstant(),
                        row.getBoolean("is_long"),
                        row.getInt("revision")))
                .list();
    }

    /** Returns false if another engine, or a run, has touched the silence since it was read. */
    boolean claim(Silence silence) {
        return jdbc.sql("update silence set revision = revision + 1 where cluster = ? and node = ? and revision = ?")
                        .params(silence.cluster(), silence.node(), silence.revision())
                        .update()
                > 0;
    }

    void keep(Silence claimed, String runId, String id, Instant endsAt, boolean isLong) {
        jdbc.sql("update silence set silence_id = ? where cluster = ? and node = ?")
                .params(id, claimed.cluster(), claimed.node())
                .update();
        jdbc.sql(
                        "update silence set root_id = ?, ends_at = ?, is_long = ? where cluster = ? and node = ? and root_id = ?")
                .params(
                        runId,
                        endsAt.atOffset(ZoneOffset.UTC),
                        isLong,
                        claimed.cluster(),
                        claimed.node(),
                        claimed.runId())
                .update();
    }

    void remove(Silence claimed) {
        jdbc.sql("delete from silence where cluster = ? and node = ? and root_id = ?")
                .params(claimed.cluster(), claimed.node(), claimed.runId())
                .update();
    }

    /** Marks that the run has a note about a failed silence. Returns true only the first time. */
    boolean noteFailure(String runId) {
        return jdbc.sql("update silence set is_noted = true where root_id = ? and not is_noted")
                        .param(runId)
                        .update()
                > 0;
    }

    /** Returns the runs that have an open question or an incident. */
    Set<String> runsThatWait() {
        String sql = "select run from %s t union select run from %s i where run is not null"
                .formatted(EngineViews.TASKS, EngineViews.INCIDENTS);
        return Set.copyOf(jdbc.sql(sql).query((row, index) -> row.getString(1)).list());
    }
}
