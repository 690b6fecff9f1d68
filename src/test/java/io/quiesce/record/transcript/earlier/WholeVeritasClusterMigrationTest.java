package io.quiesce.record.transcript.earlier;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

/** What 1.4.0 has stored about a time in which Veritas had no shutdown. */
class WholeVeritasClusterMigrationTest {

    private final DataSource database = TestRows.emptyDatabase();
    private final JdbcClient jdbc = JdbcClient.create(database);

    @Test
    void anApprovalLeavesVeritasOnAndALeaveIsTheOnlyOneOfItsRun() {
        TestRows.migrate(database, "82");
        jdbc.sql("""
    insert into approval_in_advance (clusters, backend, reason, until, asked_by, asked_at)
    values ('east', false, 'batteries', current_timestamp, 'operator', current_timestamp)""").update();
        jdbc.sql(
                        "insert into leave_record (root_id, cluster, made_at, body) values ('run', 'vx', current_timestamp, ?)")
                .param("{\"node\":\"vx-2\"}")
                .update();

        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new MemosOfDrawnRecords())
                .ignoreMigrationPatterns("*:missing")
                .load()
                .migrate();

        assertThat(TestRows.text(jdbc, "select stack from left_on_in_advance")).isEqualTo("vxvm");
        assertThat(TestRows.text(jdbc, "select body from memo")).isEqualTo("[{\"node\":\"vx-2\"}]");
    }
}
