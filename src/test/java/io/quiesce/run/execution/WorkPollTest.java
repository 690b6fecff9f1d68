package io.quiesce.run.execution;

import static io.quiesce.record.transcript.TestRows.emptyDatabase;
import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Timestamp;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.StringJoiner;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;

class WorkPollTest {

    private static final Instant NOW = Instant.parse("2026-03-01T10:00:00Z");

    private final JdbcClient jdbc = JdbcClient.create(emptyDatabase());
    private boolean hasFlights;

    @BeforeEach
    void createTables() {
        jdbc.sql("create table work (state varchar, owner varchar)").update();
        jdbc.sql(
                        "create table ACT_RU_JOB (LOCK_OWNER_ varchar, DUEDATE_ timestamp, RETRIES_ int, SUSPENSION_STATE_ int)")
                .update();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            QUEUED,    ,       workers
            RUNNING,   ours,   workers
            RUNNING,   theirs, workers
            ENDED,     theirs, workers
            CANCELLED, ours,   workers
            CANCELLED, theirs, nobody
            CANCELLED, ,       nobody
            STUCK,     ours,   nobody
            CLOSED,    ours,   nobody
            """)
    void theWorkersPollWhileAStepMayNeedThem(String state, String owner, String expected) {
        jdbc.sql("insert into work values (?, ?)").params(state, owner).update();

        assertThat(woken()).isEqualTo(expected);
    }

    @Test
    void theWorkersPollForAFlightWhoseRowAnotherEngineHasClosed() {
        jdbc.sql("insert into work values ('CLOSED', 'theirs')").update();
        hasFlights = true;

        assertThat(woken()).isEqualTo("workers");
    }

    @Test
    void theWorkersPollForALockedJobBecauseItsEngineMayHaveDied() {
        jdbc.sql("insert into ACT_RU_JOB values ('theirs', null, 3, 1)").update();

        assertThat(woken()).contains("workers");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ,     3, false, executor
            -100, 3, false, executor
            500,  3, false, executor
            501,  3, false, nobody
            -100, 0, false, nobody
            -100, 3, true,  nobody
            """)
    void theExecutorIsWokenForAJobThatCanRunBeforeTheNextPoll(
            Integer dueInMillis, int retries, boolean isSuspended, String expected) {
        Timestamp due = dueInMillis == null ? null : Timestamp.from(NOW.plusMillis(dueInMillis));
        jdbc.sql("insert into ACT_RU_JOB values (null, ?, ?, ?)")
                .params(due, retries, isSuspended ? 2 : 1)
                .update();

        assertThat(woken()).isEqualTo(expected);
    }

    private String woken() {
        StringJoiner woken = new StringJoiner(", ").setEmptyValue("nobody");
        Clock clock = Clock.fixed(NOW, ZoneOffset.UTC);
        new WorkPoll(jdbc, clock, "ours", () -> hasFlights, () -> woken.add("workers"), () -> woken.add("executor"))
                .run();
        return woken.toString();
    }
}
