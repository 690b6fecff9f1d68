package io.quiesce.web.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import io.quiesce.support.ScannedRows;
import java.sql.SQLException;
import java.time.ZoneOffset;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.JdbcTemplate;

/** The latest runs cost a few rows, however long the history is. */
class RunScansTest {

    private static final DataSource DATABASE = TestRows.migratedDatabase();

    @BeforeAll
    static void everyThirdRunHasAParent() {
        new JdbcTemplate(DATABASE).execute("""
                insert into run (id, parent_id, is_turn, definition_id, runbook, cluster, node, kind, routine, reason,
                    state, started_at, ended_at)
                select 'run-' || x, case when mod(x, 3) = 0 then 'run-' || (x + 1) end, false, 'definition',
                    'hosts-shutdown', 'db', '', 'MAINTENANCE', false, '', 'ended',
                    dateadd(hour, -x, now()), dateadd(hour, -x, now())
                from system_range(1, 1000);
                analyze""");
    }

    @Test
    void theFrontPageReadsOnlyTheLatestRuns() throws SQLException {
        long scanned = ScannedRows.by(
                DATABASE,
                jdbc -> assertThat(new RunSearch(jdbc, null, null).recentlyEndedIds(3))
                        .containsExactly("run-1", "run-2", "run-4"));

        assertThat(scanned).isBetween(3L, 20L);
    }

    @Test
    void theListReadsOnlyTheLatestRuns() throws SQLException {
        RunQuery unfiltered = RunQuery.of(Map.of(), ZoneOffset.UTC);

        long scanned = ScannedRows.by(
                DATABASE,
                jdbc -> assertThat(new RunSearch(jdbc, null, null).all(unfiltered, 3))
                        .containsExactly("run-1", "run-2", "run-4"));

        assertThat(scanned).isBetween(3L, 20L);
    }
}
