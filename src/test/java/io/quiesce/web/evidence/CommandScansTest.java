package io.quiesce.web.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.ScannedRows;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A few commands cost a few rows, however many commands their run and the other runs have. */
class CommandScansTest {

    private static final DataSource DATABASE = TestRows.migratedDatabase();

    @BeforeAll
    static void twentyRunsSendCommandsInTurn() {
        new JdbcTemplate(DATABASE).execute("""
                insert into command (no, command_id, root_id, work_id, step, person, cluster, node, kind, line, input, sent_at)
                select x, x, 'run-' || mod(x, 20), 'work', 'step', 'operator', 'db', 'db-1', 'read', 'uptime', '', now()
                from system_range(1, 4000);
                insert into command_output (command_no, stream, text, bytes, sha256)
                select no, 'out', 'cut', 3000000, '' from command where root_id = 'run-8';
                analyze""");
    }

    @Test
    void aBatchOfTheRecordReadsOnlyItsOwnCommands() throws SQLException {
        long scanned = ScannedRows.by(
                DATABASE,
                jdbc -> assertThat(new Evidence(jdbc, null, null).commandsInFull("run-7", 27, 3, step -> step))
                        .extracting(ListedCommand::no)
                        .containsExactly(47L, 67L, 87L));

        assertThat(scanned).isBetween(3L, 20L);
    }

    @Test
    void largeOutputsEndABatchEarly() {
        Evidence evidence = new Evidence(JdbcClient.create(DATABASE), null, null);

        assertThat(evidence.commandsInFull("run-8", -1, 100, step -> step))
                .extracting(ListedCommand::no)
                .containsExactly(8L, 28L);
        assertThat(evidence.commandsInFull("run-7", -1, 100, step -> step)).hasSize(100);
        assertThat(evidence.commandsInFull("run-7", 3987, 100, step -> step)).isEmpty();
    }

    @Test
    void aPageOfCommandsReadsOnlyItsOwnCommands() throws SQLException {
        long scanned = ScannedRows.by(
                DATABASE,
                jdbc -> assertThat(new Evidence(jdbc, null, null)
                                .commands("run-7", CommandQuery.ALL, 3, 3987, step -> step))
                        .extracting(ListedCommand::no)
                        .containsExactly(3967L, 3947L, 3927L));

        assertThat(scanned).isBetween(3L, 20L);
    }
}
