package io.quiesce.run.step;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.steps.support.StoredAbsences;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Makes the {@link Run} of a step without an engine. Nodes are asked one after the other. */
public final class RunsInMemory {

    /** For code that needs no database. */
    public static final RunSources BARE = new RunSources(
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            null,
            new FanOut(Runnable::run, 1),
            Clock.systemUTC());

    private static final StepCatalogue STEPS = StepCatalogue.ofProduct();

    private RunsInMemory() {}

    /** Returns a run that can only send commands. */
    public static Run bare(CommandRunner runner) {
        return of("run", runner, BARE);
    }

    public static Run of(String runId, CommandRunner runner, RunSources sources) {
        return new Run(new Origin(runId, "work", "Task_Step", "olga"), Map.of(), 0, Instant.EPOCH, runner, sources);
    }

    /** Returns real stores in this database. No host is skipped at a power-on, so no diagram is read. */
    public static RunSources sources(
            BmcsInMemory stores, Inventory inventory, RunSources.Approvals approvals, Clock clock) {
        JdbcClient jdbc = stores.jdbc();
        Decisions decisions = TranscriptsInMemory.decisions(jdbc, clock);
        Memos memos = stores.memos(clock);
        return new RunSources(
                stores.leases(),
                inventory,
                stores.plans(),
                approvals,
                new StoredAbsences(
                        stores.leases(), decisions, memos, stores.plans(), new ReadOnlyRuns(jdbc, clock), null, STEPS),
                null,
                decisions,
                new OpenChanges(jdbc, stores.transcript(), clock, inventory),
                memos,
                stores.transcript(),
                new OnMains(),
                BARE.fanOut(),
                clock);
    }

    public static RunSources sources(BmcsInMemory stores, Clock clock) {
        return sources(stores, new Inventory(List.of()), null, clock);
    }
}
