package io.quiesce.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.UUID;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** Tests the migration of runs that passed their point of no return under an earlier release. */
class PointOfNoReturnTest {

    private final DriverManagerDataSource database =
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    private final FluentConfiguration migrations =
            Flyway.configure().dataSource(database).javaMigrations(new WordsOfEarlierRuns());
    private final JdbcClient jdbc = JdbcClient.create(database);

    private void note(String run, String second, String text) {
        jdbc.sql("insert into note (root_id, noted_at, text) values (?, cast(? as timestamp with time zone), ?)")
                .params(run, "2026-03-14 03:20:" + second + "+00:00", text)
                .update();
    }

    @Test
    void isReadFromTheNotesOfAnEarlierRelease() {
        migrations.target("12").load().migrate();
        note("asked", "36", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("asked", "40", "vx-4 waits");
        note("refused", "36", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("refused", "37", "vx-4 has not taken the request to leave");
        note("again", "36", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("again", "37", "vx-4 has not taken the request to leave");
        note("again", "50", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("said", "36", "The run was aborted by olga: x is asked to leave y; from here on there is no way back");

        migrations.target("latest").load().migrate();

        assertThat(jdbc.sql(
                                "select root_id, node, extract(second from since) as since from point_of_no_return order by root_id")
                        .query((row, index) ->
                                Map.entry(row.getString("root_id"), row.getString("node") + " " + row.getInt("since")))
                        .list())
                .containsExactly(Map.entry("again", "vx-4 50"), Map.entry("asked", "vx-4 36"));
    }
}
