package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Target;
import java.time.Clock;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** Tests the migration of the stops of earlier releases, which said only in their line what they covered. */
class StopPrefixTest {

    private static final String RUN = "a run";
    private static final String ACT = Origin.runPrefix(RUN) + "halt";

    private final DataSource database = empty();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Transcript transcript =
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());

    DataSource empty() {
        return TestRows.emptyDatabase();
    }

    @BeforeEach
    void upgradeWithStops() {
        TestRows.migrate(database, "28");
        openActFollowedBy("act-stopped", "stop", "end all processes of " + ACT);
        openActFollowedBy("run-stopped", "stop", "end all processes of " + Origin.runPrefix(RUN));
        openActFollowedBy("other-stopped", "stop", "end all processes of other");
        // a diagram may send any line
        openActFollowedBy("only-read", "read", "end all processes of " + ACT);
        TestRows.migrate(database, "latest");
    }

    @Test
    void onlyStopsGetAPrefix() {
        assertThat(TestRows.texts(jdbc, "select stop_prefix from command where stop_prefix is not null order by no"))
                .containsExactly(ACT, Origin.runPrefix(RUN), "other");
    }

    @Test
    void aStopEndsItsActsHoweverItsLineIsWorded() {
        jdbc.sql("update command set line = 'other words'").update();

        assertThat(transcript.forRun(RUN).findNodesWithOpenJobs())
                .extracting(Target::node)
                .containsExactlyInAnyOrder("other-stopped", "only-read");
    }

    private void openActFollowedBy(String node, String kind, String line) {
        String command = """
                insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line, input,
                    sent_at, outcome, exit_code)
                values (?, ?, 'work', 'step', 'olga', 'lab', ?, ?, ?, '', current_timestamp, ?, ?)""";
        String output = """
                insert into command_output (command_no, stream, text, bytes, sha256)
                values ((select max(no) from command), 'out', ?, 2, '')""";
        jdbc.sql(command)
                .params(ACT, RUN, node, "act", "halt", "connection lost", null)
                .update();
        jdbc.sql(command).params(kind, RUN, node, kind, line, "exited", 0).update();
        jdbc.sql(output).param("0\n").update();
    }
}
