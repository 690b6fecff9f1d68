package io.quiesce.record.transcript;

import io.quiesce.core.database.SqlClient;
import io.quiesce.core.facts.Caution;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

/** Stores what people must know after a run. A run with an open warning is never removed. Thread-safe. */
@Component
public final class Cautions implements NeededRuns {

    private static final String OPEN = "kind = 'WARNING' and cleared_at is null";

    private static final String SELECT =
            "select cluster, node, topic, kind, sentences as text, cleared_at from caution ";

    private final SqlClient database;
    private final Transcript transcript;
    private final Clock clock;

    Cautions(JdbcClient jdbc, Transcript transcript, Clock clock) {
        this.database = new SqlClient(jdbc);
        this.transcript = transcript;
        // the column would round a finer time up
        this.clock = Clock.tick(clock, Duration.ofMillis(1));
    }

    /** Saves a caution, replacing the run's earlier one for the same node and topic. */
    public void save(String runId, Caution caution) {
        transcript.write(() -> {
            database.update(
                    "delete from caution where root_id = ? and node = ? and topic = ?",
                    runId,
                    caution.node(),
                    caution.topic());
            database.update(
                    "insert into caution (root_id, cluster, node, topic, kind, sentences, made_at)"
                            + " values (?, ?, ?, ?, ?, ?, ?)",
                    runId,
                    caution.cluster(),
                    caution.node(),
                    caution.topic(),
                    caution.kind(),
                    Transcript.storable(caution.text()),
                    clock.instant());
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
        transcript.write(() -> database.update(sql + OPEN, clock.instant(), cluster, node, topic, seenAt));
    }

    /** Returns the runs that have an open warning on this topic. */
    public List<String> findRunsWithWarning(String cluster, String topic) {
        String sql = "select distinct root_id from caution where cluster = ? and topic = ? and " + OPEN + " order by 1";
        return database.sql(sql, cluster, topic).list(String.class);
    }

    /** Returns the run's cautions, the warnings first. */
    public List<Caution> findByRun(String runId) {
        return database.sql(SELECT + "where root_id = ? order by kind desc, node, topic", runId)
                .list(Caution.class);
    }

    /** Returns the warnings that still apply, of all clusters. */
    public List<Caution> findOpen() {
        return database.sql(SELECT + "where " + OPEN + " order by cluster, node, topic")
                .list(Caution.class);
    }

    @Override
    public Set<String> neededRunIds() {
        return Set.copyOf(
                database.sql("select root_id from caution where " + OPEN).list(String.class));
    }
}
