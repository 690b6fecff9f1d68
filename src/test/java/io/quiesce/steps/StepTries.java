package io.quiesce.steps;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.StepContext;
import io.quiesce.run.step.StepServices;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The tries of one step of a run, with a real transcript and without an engine. */
public final class StepTries {

    public static final CommandResult SUCCEEDED = new Exited(0, Output.EMPTY, Output.EMPTY);
    public static final CommandResult STILL_RUNS = new TimedOut(Duration.ofSeconds(30), Output.EMPTY, Output.EMPTY, -1);

    private final DataSource database = PlansInMemory.database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Transcript transcript =
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());
    private final Instant since = Instant.now().minusSeconds(1);
    private final String runId;
    private final CommandRunner hosts;

    public StepTries(String runId, CommandRunner hosts) {
        this.runId = runId;
        this.hosts = hosts;
    }

    public static Clock clock(Duration later) {
        return Clock.offset(Clock.systemUTC(), later);
    }

    public Transcript transcript() {
        return transcript;
    }

    /** @param later how much time seems to have passed since each command was sent */
    public SentChanges changes(Duration later) {
        return new SentChanges(
                new HeldJobs(
                        jdbc,
                        transcript,
                        TranscriptsInMemory.entries(
                                jdbc, new DataSourceTransactionManager(database), Clock.systemUTC())),
                jdbc,
                clock(later));
    }

    public OpenChanges openChanges() {
        return new OpenChanges(jdbc, transcript, Clock.systemUTC(), new Inventory(List.of()));
    }

    /** A round of the try with this name, for all nodes. */
    public StepContext context(String attempt, StepServices services) {
        CommandRunner runner = transcript.runner(hosts, new Origin(runId, attempt, "Task_Step", "olga"), () -> true);
        return new StepContext(runId, attempt, "Task_Step", "olga", Map.of("nodes", "all"), 0, since, runner, services);
    }
}
