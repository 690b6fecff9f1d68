package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import java.time.Clock;
import java.time.Duration;
import javax.sql.DataSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

class CancelledCommandTest {

    private static final Target NODE = new Target("c", "n");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Transcript transcript =
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @ParameterizedTest
    @CsvSource({"true, cancelled by Quiesce; its effect is unknown", "false, no answer within 1916 ms"})
    void anInterruptedWaitIsToldFromATimeoutAndBothLeaveTheEffectUnknown(boolean isInterrupted, String detail) {
        Origin origin = new Origin("run", "work", "Task_Poll", "olga");
        Command poll = Command.lastChange("poll", "poll", Duration.ofMinutes(30));
        ChangeEntries.Call call =
                transcript.recordSending(origin, NODE, poll, null, () -> true).orElseThrow();

        try {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
            transcript.recordEnd(
                    origin, NODE, poll, call, new TimedOut(Duration.ofMillis(1916), Output.EMPTY, Output.EMPTY, -1));
        } finally {
            Thread.interrupted();
        }

        assertThat(TestRows.texts(jdbc, "select detail from command where cancelled = ?", isInterrupted))
                .containsExactly(detail);
        assertThat(transcript.forRun("run").powerOffRequests()).containsOnlyKeys("n");
    }
}
