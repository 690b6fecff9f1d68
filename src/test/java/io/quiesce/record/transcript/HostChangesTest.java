package io.quiesce.record.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.audit.AuditEntry;
import io.quiesce.record.audit.AuditInMemory;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

class HostChangesTest {

    private static final Target NODE = new Target("edge", "ed-1");
    private static final Duration DEADLINE = Duration.ofSeconds(5);
    private static final CommandResult DONE = new Exited(0, Output.of("what the host printed"), Output.EMPTY);
    private static final CommandResult UNREACHED = new NotStarted(Reason.BROKEN, "no connection");

    private final DataSource database = database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Transcript transcript =
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());

    private CommandRunner runner(CommandRunner hosts) {
        return transcript.runner(hosts, new Origin("run", "work", "Task_Stop", "olga"), () -> true);
    }

    private void send(Command command, CommandResult result) {
        runner(new ScriptedCommandRunner().when(command.line()).answers(result)).run(NODE, command);
    }

    private List<AuditEntry> events() {
        return AuditInMemory.entries(jdbc);
    }

    DataSource database() {
        return TestRows.migratedDatabase();
    }

    @Test
    void aChangeIsNamedWithoutItsLineOrItsOutput() {
        send(Command.readOnly("list", "list", DEADLINE), DONE);
        send(Command.power("state", "power state", DEADLINE), DONE);
        send(Command.change("halt", "halt typed-into-a-form", DEADLINE), DONE);
        send(Command.power("on", "power on", DEADLINE), DONE);

        assertThat(events()).extracting(event -> event.detail("command")).containsExactly("3", "4");
        assertThat(events().get(0))
                .extracting(AuditEntry::person, AuditEntry::cluster, AuditEntry::node, AuditEntry::runId)
                .containsExactly("olga", "edge", "ed-1", "run");
        assertThat(events().get(0).jsonLine()).contains("halt").doesNotContain("typed", "printed");
    }

    @Test
    void collectingAResultIsNoFurtherChangeButASecondStartIs() {
        Command halt = Command.change("halt", "halt", DEADLINE);

        send(halt, new CommandResult.TimedOut(DEADLINE, Output.EMPTY, Output.EMPTY, -1));
        send(halt, UNREACHED);
        send(halt, DONE);
        send(halt, DONE);
        runner(new ScriptedCommandRunner()).forget(NODE, "halt");
        send(halt, DONE);

        assertThat(events()).extracting(event -> event.detail("command")).containsExactly("1", "2");
    }

    @Test
    void aLongChangeIsOneEventWhileItRuns() {
        Command join = Command.longChange("join", "join", DEADLINE);

        send(join, DONE);
        send(join, DONE);

        assertThat(events()).hasSize(1);
    }

    @Test
    void aRepeatedPollIsOneEvent() {
        send(Command.change("first", "count", DEADLINE).describedAsPoll("the queue"), DONE);
        send(Command.change("second", "count", DEADLINE).describedAsPoll("the queue"), DONE);
        send(Command.change("third", "count", DEADLINE).describedAsPoll("the cache"), DONE);

        assertThat(events()).extracting(event -> event.detail("command")).containsExactly("1", "3");
    }
}
