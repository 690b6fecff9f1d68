package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.Run;
import io.quiesce.support.Postgres;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Engines in processes of their own that share a PostgreSQL and the hosts of one lab. */
public final class SharedDatabase implements AutoCloseable {

    private final Path directory;
    private final Postgres postgres = Postgres.empty();

    /** Tests poll every few milliseconds, and PostgreSQL starts a process for each new connection. */
    private final HikariDataSource pool = new HikariDataSource();

    private final JdbcClient jdbc = JdbcClient.create(pool);
    private final List<Forked> forked = new ArrayList<>();
    private final LabHosts hosts;

    /** What earlier tests had on record. The lab's journals may still name these commands after a reset. */
    private final Set<String> earlierCommands = new HashSet<>();

    SharedDatabase(Path directory) {
        this.directory = directory;
        pool.setJdbcUrl(postgres.url());
        pool.setMinimumIdle(1);
        this.hosts = new LabHosts(own(Forked.lab(directory, 0.05)).awaitPort());
    }

    Postgres postgres() {
        return postgres;
    }

    JdbcClient jdbc() {
        return jdbc;
    }

    LabHosts hosts() {
        return hosts;
    }

    /** Makes the hosts and the tables that tests read as new, so that the next test can use the same engines. */
    void reset() {
        earlierCommands.addAll(column("select command_id from command"));
        hosts.reset();
        // the server's end of a torn connection stays in its transaction, and holds its locks
        column("select pg_terminate_backend(pid)::text from pg_stat_activity"
                + " where state like 'idle in transaction%' and state_change < now() - interval '10 seconds'");
        // a truncate could deadlock with the engines' queries
        for (String table : List.of(
                "unread_command",
                "command_output",
                "command",
                "work",
                "seen_node",
                "ACT_HI_JOB_LOG",
                "ACT_HI_ACTINST")) {
            jdbc.sql("delete from " + table).update();
        }
    }

    Forked engine(String name) {
        return engine(name, postgres.url());
    }

    Forked engine(String name, String url) {
        return own(Forked.engineOn(
                directory,
                url,
                "--quiesce.work.engine=" + name,
                "--quiesce.drain.stuck-after=3m",
                "--quiesce.drain.down-within=3m"));
    }

    private Forked own(Forked process) {
        forked.add(process);
        return process;
    }

    public static Run start(int port, Map<String, Object> variables) {
        Desk.Answer answer = ask(port, variables);
        assertThat(answer.status()).as(answer.body().toString()).isEqualTo(200);
        return new Run(port, answer.body().path("id").asText());
    }

    public static Desk.Answer ask(int port, Map<String, Object> variables) {
        return new Desk(port, "operator").start("open-vstorage-shutdown", variables);
    }

    /** Waits until an engine runs this step, and returns that engine's name. */
    String awaitOwner(String step) {
        return await("an engine at " + step)
                .atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .until(() -> owner(step), found -> !found.isEmpty());
    }

    /** Which engine is at this step; empty if none is. */
    String owner(String step) {
        return jdbc
                .sql("select owner from work where state = 'RUNNING' and step = ?")
                .param(step)
                .query(String.class)
                .list()
                .stream()
                .findFirst()
                .orElse("");
    }

    /** How many changes this step has sent. */
    long sentBy(String step) {
        return jdbc.sql("select count(*) from command where step = ? and kind = 'act'")
                .param(step)
                .query(Long.class)
                .single();
    }

    /** How many commands were sent, as the transcript says. */
    long lines() {
        return jdbc.sql("select count(*) from command").query(Long.class).single();
    }

    /** The commands that were sent, as the hosts say. */
    List<String> heard() {
        return hosts.nodes().stream()
                .flatMap(node -> hosts.journal(node).stream())
                .toList();
    }

    /** Returns the database's time. All processes of the test share that clock. */
    Instant now() {
        return jdbc.sql("select current_timestamp")
                .query(OffsetDateTime.class)
                .single()
                .toInstant();
    }

    void assertAllWasDoneOnce() {
        hosts.assertShutDownWithEachActDoneOnce();
        assertThat(column("select cluster from lease")).isEmpty();
        assertThat(column("select step from work where state not in ('CLOSED', 'CANCELLED')"))
                .isEmpty();
        assertEveryCommandHasItsLine();
    }

    /** Asserts that every command that a host received is in the transcript. */
    void assertEveryCommandHasItsLine() {
        Set<String> ids = new HashSet<>(hosts.commandIds());
        ids.removeAll(earlierCommands);
        assertThat(ids).as("ids in the journals").hasSizeGreaterThan(20);
        assertThat(column("select command_id from command")).containsAll(ids);
    }

    /** Asserts that at most {@code takenOver} steps sent a command more than once per round. */
    void assertNoStepRanTwice(int takenOver) {
        List<String> twice = column("select distinct w.id from command c join work w on w.id = c.work_id"
                + " group by w.id, w.round, c.command_id having count(*) > w.round + 1");
        assertThat(twice)
                .as("steps of which a command was sent more than once a round")
                .hasSizeLessThanOrEqualTo(takenOver);
    }

    /** Each job of the engine, timers among them, was done once and never failed. */
    void assertEachJobWasDoneOnce() {
        assertThat(column("select JOB_DEF_TYPE_ || ' ' || ACT_ID_ from ACT_HI_JOB_LOG where JOB_STATE_ = 2"
                        + " group by JOB_ID_, JOB_DEF_TYPE_, ACT_ID_ having count(*) > 1"))
                .as("jobs that were done more than once")
                .isEmpty();
    }

    List<String> column(String sql) {
        return jdbc.sql(sql).query(String.class).list();
    }

    @Override
    public void close() {
        for (int i = forked.size() - 1; i >= 0; i--) {
            forked.get(i).close();
        }
        pool.close();
    }
}
