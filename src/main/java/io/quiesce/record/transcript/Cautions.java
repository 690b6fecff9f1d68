package io.quiesce.record.transcript;

import io.quiesce.core.facts.Caution;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores what people must know after a run. A run with an open warning is never removed. Thread-safe. */
@Component
public final class Cautions implements NeededRuns {

    private static final String OPEN = "kind = 'WARNING' and cleared_at is null";

    private final JdbcClient jdbc;
    private final Transcript transcript;
    private final Clock clock;

    Cautions(JdbcClient jdbc, Transcript transcript, Clock clock) {
        this.jdbc = jdbc;
        this.transcript = transcript;
        // the column would round a finer time up
        this.clock = Clock.tick(clock, Duration.ofMillis(1));
    }

    /** Saves a caution, replacing the run's earlier one for the same node and topic. */
    public void keep(String runId, Caution caution) {
        transcript.write(() -> {
            jdbc.sql("delete from caution where root_id = ? and node = ? and topic = ?")
                    .params(runId, caution.node(), caution.topic())
                    .update();
            jdbc.sql("insert into caution (root_id, cluster, node, topic, kind, sentences, made_at)"
                            + " values (?, ?, ?, ?, ?, ?, ?)")
                    .params(runId, caution.cluster(), caution.node(), caution.topic())
                    .params(caution.kind().name(), Transcript.storable(caution.text()), OffsetDateTime.now(clock))
                    .update();
        });
    }

    /**
     * Clears the warnings of all runs about this node and topic.
     *
     * @param seenAt the start of the probe that showed the problem to be gone; later warnings stay
     */
    public void clear(String cluster, String node, String topic, Instant seenAt) {
        String sql =
                "update caution set cleared_at = ? where cluster = ? and node = ? and topic = ? and made_at <= ? and ";
        transcript.write(() -> jdbc.sql(sql + OPEN)
                .params(OffsetDateTime.now(clock), cluster, node, topic, seenAt.atOffset(ZoneOffset.UTC))
                .update());
    }

    /** Returns the runs that have an open warning on this topic. */
    public List<String> runsWithOpen(String cluster, String topic) {
        return jdbc.sql("select distinct root_id from caution where cluster = ? and topic = ? and " + OPEN
                        + " order by 1")
                .params(cluster, topic)
                .query((row, index) -> row.getString(1))
                .list();
    }

    /** Returns the run's cautions, the warnings first. */
    public List<Caution> of(String runId) {
        return jdbc.sql("select * from caution where root_id = ? order by kind desc, node, topic")
                .param(runId)
                .query(Cautions::read)
                .list();
    }

    /** Returns the warnings that still apply, of all clusters. */
    public List<Caution> open() {
        return jdbc.sql("select * from caution where " + OPEN + " order by cluster, node, topic")
                .query(Cautions::read)
                .list();
    }

    @Override
    public Set<String> now() {
        return Set.copyOf(jdbc.sql("select root_id from caution where " + OPEN)
                .query((row, index) -> row.getString(1))
                .list());
    }

    private static Caution read(ResultSet row, int index) throws SQLException {
        OffsetDateTime cleared = row.getObject("cleared_at", OffsetDateTime.class);
        return new Caution(
                row.getString("cluster"),
                row.getString("node"),
                row.getString("topic"),
                Caution.Kind.valueOf(row.getString("kind")),
                row.getString("sentences"),
                cleared == null ? null : cleared.toInstant());
    }
}
