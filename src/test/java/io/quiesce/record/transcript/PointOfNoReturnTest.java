package io.quiesce.record.transcript;

import static io.quiesce.record.transcript.TestRows.emptyDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Tests the migration of runs that passed their point of no return under an earlier release. */
class PointOfNoReturnTest {

    private final DataSource database = emptyDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);

    private void note(String run, String second, String text) {
        jdbc.sql("insert into note (root_id, noted_at, text) values (?, cast(? as timestamp with time zone), ?)")
                .params(run, "2026-03-14 03:20:" + second + "+00:00", text)
                .update();
    }

    @Test
    void isReadFromTheNotesOfAnEarlierRelease() {
        TestRows.migrate(database, "12");
        note("asked", "36", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("asked", "40", "vx-4 waits");
        note("refused", "36", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("refused", "37", "vx-4 has not taken the request to leave");
        note("again", "36", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("again", "37", "vx-4 has not taken the request to leave");
        note("again", "50", "vx-4 is asked to leave vx-lab; from here on there is no way back");
        note("said", "36", "The run was aborted by olga: x is asked to leave y; from here on there is no way back");

        TestRows.migrate(database, "latest");

        assertThat(jdbc.sql(
                                "select root_id, node, extract(second from since) as since from point_of_no_return order by root_id")
                        .query((row, index) ->
                                Map.entry(row.getString("root_id"), row.getString("node") + " " + row.getInt("since")))
                        .list())
                .containsExactly(Map.entry("again", "vx-4 50"), Map.entry("asked", "vx-4 36"));
    }
}
