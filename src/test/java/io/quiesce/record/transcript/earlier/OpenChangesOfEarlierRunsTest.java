package io.quiesce.record.transcript.earlier;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.record.transcript.TestRows;
import java.time.OffsetDateTime;
import java.util.List;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;

class OpenChangesOfEarlierRunsTest {

    private static final OffsetDateTime THEN = OffsetDateTime.parse("2026-03-01T10:00:00Z");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private int runs;

    DataSource database() {
        return TestRows.emptyDatabase();
    }

    @BeforeEach
    void theSchemaBeforeOpenChangesWereEntered() {
        TestRows.migrate(database, "60");
    }

    private void run(String cluster, String record) {
        runs++;
        jdbc.sql("insert into drawn_record (root_id, cluster, made_at, body) values (?, ?, ?, ?)")
                .params("run" + runs, cluster, THEN.plusHours(runs), record.replace('\'', '"'))
                .update();
    }

    private static String ledger(String list, String node) {
        return "'%s':[{'node':'%s','application':'ledger'}]".formatted(list, node);
    }

    private void sent(String id, String outcome, boolean kept) {
        jdbc.sql("""
                insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line, input, sent_at,
                    outcome, kept)
                values (?, 'run', 'work', 'step', 'olga', 'hosts', 'db-1', 'act', 'line', '', ?, ?, ?)""").params(id, THEN, outcome, kept).update();
    }

    private List<String> upgrade() {
        Flyway.configure()
                .dataSource(database)
                .javaMigrations(new OpenChangesOfEarlierRuns())
                .ignoreMigrationPatterns("*:missing")
                .load()
                .migrate();
        return jdbc.sql(
                        "select root_id || ' ' || node || ' ' || kind || ' ' || name from open_change where closed_at is null")
                .query(String.class)
                .list();
    }

    @Test
    void anApplicationIsOpenUntilARunOfItsClusterHasStartedIt() {
        run("hosts", "{%s}".formatted(ledger("halted", "db-1")));
        run("other", "{%s}".formatted(ledger("halted", "db-1")));
        run("other", "{%s}".formatted(ledger("started", "db-1")));
        run("hosts", "{}");

        assertThat(upgrade()).containsExactly("run1 db-1 application ledger");
    }

    @Test
    void anApplicationThatWasStoppedTwiceIsEnteredForTheLaterRun() {
        run("hosts", "{%s,%s}".formatted(ledger("halted", "db-1"), ledger("started", "db-1")));
        run("hosts", "{%s}".formatted(ledger("halted", "db-1")));

        assertThat(upgrade()).containsExactly("run2 db-1 application ledger");
    }

    @Test
    void anApplicationThatHasMovedAndRunsThereIsNotOpenOnItsOldNode() {
        run("hosts", "{%s}".formatted(ledger("halted", "db-1")));
        run("hosts", "{%s,%s}".formatted(ledger("halted", "db-2"), ledger("started", "db-2")));

        assertThat(upgrade()).isEmpty();
    }

    @Test
    void onlyAPatchThatHasNeitherEndedNorBeenStoppedIsOpen() {
        sent("running.patch", "timed out", true);
        sent("running.patch", "connection lost", true);
        sent("ended.patch", "timed out", true);
        sent("ended.patch", "exited", true);
        sent("stopped.patch", "timed out", false);
        sent("running.halt", "timed out", true);

        assertThat(upgrade()).containsExactly("run db-1 patch running.patch");
    }
}
