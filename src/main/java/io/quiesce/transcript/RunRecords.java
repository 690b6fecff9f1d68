package io.quiesce.transcript;

import java.time.Clock;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Stores findings and actions as one JSON text per run and kind. The caller defines the format. Thread-safe. */
@Component
public final class RunRecords {

    private final JdbcClient jdbc;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final Transcript transcript;

    RunRecords(JdbcClient jdbc, PlatformTransactionManager transactions, Clock clock, Transcript transcript) {
        this.jdbc = jdbc;
        this.transcript = transcript;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    /** The subject of a record. Each kind has its own table. */
    public enum Kind {
        /** The findings and actions of a shutdown, for the restart. */
        SHUTDOWN("shutdown_record"),
        /** A health check's latest observations, its attempts and its possible leftovers. */
        HEALTH("health_record"),
        /** A restart's latest observations of RabbitMQ, and its attempts. */
        RABBITMQ("rabbit_record"),
        /** The resources that a run took from a node so that the node could leave its cluster, for the rejoin. */
        LEAVE("leave_record"),
        /** The values that the commands of a diagram use, and the applications that a run has halted, on any stack. */
        DRAWN("drawn_record");

        private final String table;

        Kind(String table) {
            this.table = table;
        }
    }

    /** The text of a run; empty before the first change. */
    public Optional<String> of(Kind kind, String rootId) {
        return jdbc.sql("select body from " + kind.table + " where root_id = ?")
                .param(rootId)
                .query(String.class)
                .optional();
    }

    /**
     * Updates a run's record under a row lock.
     *
     * @param empty the initial text, passed to {@code change} if the run has no record yet
     */
    public void change(Kind kind, String rootId, String cluster, String empty, UnaryOperator<String> change) {
        Runnable once = () -> transaction.executeWithoutResult(
                status -> transcript.write(() -> changeAlone(kind, rootId, cluster, empty, change)));
        try {
            once.run();
        } catch (DuplicateKeyException somebodyWasFirst) {
            once.run();
        }
    }

    private void changeAlone(Kind kind, String rootId, String cluster, String empty, UnaryOperator<String> change) {
        Optional<String> body = jdbc.sql("select body from " + kind.table + " where root_id = ? for update")
                .param(rootId)
                .query(String.class)
                .optional();
        if (body.isPresent()) {
            jdbc.sql("update " + kind.table + " set body = ? where root_id = ?")
                    .params(change.apply(body.get()), rootId)
                    .update();
        } else {
            jdbc.sql("insert into " + kind.table + " (root_id, cluster, made_at, body) values (?, ?, ?, ?)")
                    .params(rootId, cluster, Instant.now(clock).atOffset(ZoneOffset.UTC), change.apply(empty))
                    .update();
        }
    }

    /**
     * The text of one run.
     *
     * @param madeAt when it was first written
     */
    public record OfRun(String rootId, Instant madeAt, String body) {}

    /** Returns the clusters that have records of this kind. */
    public List<String> clusters(Kind kind) {
        return jdbc.sql("select distinct cluster from " + kind.table + " order by cluster")
                .query(String.class)
                .list();
    }

    /** Returns the latest records of a cluster, the newest first. */
    public List<OfRun> latest(Kind kind, String cluster, int most) {
        return jdbc.sql("select root_id, made_at, body from " + kind.table + " where cluster = ?"
                        + " order by made_at desc fetch first " + most + " rows only")
                .param(cluster)
                .query((row, index) -> new OfRun(
                        row.getString("root_id"),
                        row.getObject("made_at", OffsetDateTime.class).toInstant(),
                        row.getString("body")))
                .list();
    }
}
