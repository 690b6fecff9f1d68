package io.quiesce.run.execution;

import static io.quiesce.record.transcript.TestRows.text;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.ZoneId;
import java.util.UUID;
import javax.sql.DataSource;
import org.flywaydb.core.api.configuration.Configuration;
import org.flywaydb.core.api.migration.Context;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

class EngineTimesInUtcTest {

    private final DataSource database = empty();
    private final JdbcClient jdbc = JdbcClient.create(database);

    DataSource empty() {
        return new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1;USER=sa");
    }

    /** Creates Camunda's tables with only the relevant columns, and one table of ours. */
    @BeforeEach
    void timesOfAnEarlierRelease() {
        execute("create table act_ru_job (id_ varchar(9), duedate_ timestamp, lock_exp_time_ timestamp)");
        execute("create table work (id varchar(9), at timestamp(3) with time zone, plain timestamp)");
        execute("insert into act_ru_job values ('winter', '2026-01-15 03:00:00.5', null)");
        execute("insert into act_ru_job values ('summer', '2026-07-15 03:00:00', '2026-07-15 03:10:00')");
        execute("insert into work values ('a', '2026-07-15 03:00:00+02', '2026-07-15 03:00:00')");
    }

    private void migrate(String zone) throws SQLException {
        try (Connection connection = database.getConnection()) {
            new EngineTimesInUtc(ZoneId.of(zone)).migrate(new Context() {
                @Override
                public @Nullable Configuration getConfiguration() {
                    return null;
                }

                @Override
                public Connection getConnection() {
                    return connection;
                }
            });
        }
    }

    private String time(String column, String id) {
        return text(jdbc, "select cast(" + column + " as varchar) from act_ru_job where id_ = ?", id);
    }

    @Test
    void eachTimeIsMovedByTheOffsetOfItsDay() throws SQLException {
        migrate("Europe/Brussels");

        assertThat(time("duedate_", "winter")).startsWith("2026-01-15 02:00:00.5");
        assertThat(time("duedate_", "summer")).startsWith("2026-07-15 01:00:00");
        assertThat(time("lock_exp_time_", "summer")).startsWith("2026-07-15 01:10:00");
        assertThat(text(jdbc, "select cast(plain as varchar) from work"))
                .as("a table of ours")
                .startsWith("2026-07-15 03:00:00");
    }

    @Test
    void zonesWestOfGreenwichAndWithHalfHoursAreMovedToo() throws SQLException {
        migrate("America/St_Johns");

        assertThat(time("duedate_", "winter")).startsWith("2026-01-15 06:30:00.5");
    }

    @Test
    void nothingIsMovedWhereTheMachineWasInUtc() throws SQLException {
        migrate("Etc/UTC");

        assertThat(time("duedate_", "summer")).startsWith("2026-07-15 03:00:00");
    }

    private void execute(String sql) {
        jdbc.sql(sql).update();
    }
}
