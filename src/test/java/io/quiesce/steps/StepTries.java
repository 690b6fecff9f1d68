package io.quiesce.steps;

import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.execution.SentChanges;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** The tries of one step of a run, with a real transcript and without an engine. */
public final class StepTries {

    public static final CommandResult SUCCEEDED = new Exited(0, Output.EMPTY, Output.EMPTY);
    public static final CommandResult STILL_RUNS = new TimedOut(Duration.ofSeconds(30), Output.EMPTY, Output.EMPTY, -1);

    private final BmcsInMemory stores;
    private final Instant since = Instant.now().minusSeconds(1);
    private final String runId;
    private final CommandRunner hosts;

    public StepTries(BmcsInMemory stores, String runId, CommandRunner hosts) {
        this.stores = stores;
        this.runId = runId;
        this.hosts = hosts;
    }

    public static Clock clock(Duration later) {
        return Clock.offset(Clock.systemUTC(), later);
    }

    public Transcript transcript() {
        return stores.transcript();
    }

    /** @param later how much time seems to have passed since each command was sent */
    public SentChanges changes(Duration later) {
        return new SentChanges(
                new HeldJobs(stores.jdbc(), transcript(), stores.entries()), stores.jdbc(), clock(later));
    }

    public OpenChanges openChanges() {
        return new OpenChanges(stores.jdbc(), transcript(), Clock.systemUTC(), new Inventory(List.of()));
    }

    /** A round of the try with this name, for all nodes. */
    public Run context(String attempt, RunSources services) {
        CommandRunner runner = transcript().runner(hosts, new Origin(runId, attempt, "Task_Step", "olga"), () -> true);
        return new Run(
                new Origin(runId, attempt, "Task_Step", "olga"), Map.of("nodes", "all"), 0, since, runner, services);
    }
}
