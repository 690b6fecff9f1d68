package io.quiesce.run.execution;

import io.quiesce.core.database.SqlClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * The table of engines that share the database. All times come from the database's clock, so engines with different
 * clocks agree on which engine is silent.
 */
final class EngineRows {

    private final SqlClient database;

    EngineRows(JdbcClient jdbc) {
        this.database = new SqlClient(jdbc);
    }

    /**
     * An engine's last sign of life.
     *
     * @param incarnation an id that changes with every start
     * @param place the host and process, for messages
     */
    record SignOfLife(String incarnation, String place, Instant heartbeat) {}

    Optional<SignOfLife> find(String name) {
        String sql = "select incarnation, place, heartbeat from engine where name = ?";
        return database.sql(sql, name).optional(SignOfLife.class);
    }

    /** Registers this incarnation under the name, which locks out any earlier incarnation. */
    void register(String name, String incarnation, String place) {
        String update = """
                update engine set incarnation = ?, place = ?, entered_at = current_timestamp,
                    heartbeat = current_timestamp
                where name = ?""";
        if (database.update(update, incarnation, place, name) == 0) {
            String insert = """
                    insert into engine (name, incarnation, place, entered_at, heartbeat)
                    values (?, ?, ?, current_timestamp, current_timestamp)""";
            database.update(insert, name, incarnation, place);
        }
    }

    /** Records a heartbeat. Returns false if another incarnation has taken the name. */
    boolean beat(String name, String incarnation) {
        String sql = "update engine set heartbeat = current_timestamp where name = ? and incarnation = ?";
        return database.update(sql, name, incarnation) == 1;
    }

    void deregister(String name, String incarnation) {
        String sql = "delete from engine where name = ? and incarnation = ?";
        database.update(sql, name, incarnation);
    }

    /** Returns an SQL expression for a time in the past, valid in both H2 and PostgreSQL. */
    static String ago(Duration duration) {
        return "(current_timestamp - interval '%d.%03d' second)"
                .formatted(duration.toSeconds(), duration.toMillisPart());
    }
}
