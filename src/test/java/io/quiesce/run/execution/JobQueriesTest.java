package io.quiesce.run.execution;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.step.Run;
import io.quiesce.steps.StepTries;
import io.quiesce.support.StoreFixture;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class JobQueriesTest extends StoreFixture {

    private static final Target NODE = new Target("east", "n1");
    private static final Command STOP = Command.change("stop", "systemctl stop db", Duration.ofSeconds(1));
    private static final CommandResult STILL_RUNS = StepTries.STILL_RUNS;

    private final HeldJobs held = new HeldJobs(jdbc, transcript, entries);
    private final SentChanges changes = new SentChanges(held, jdbc, clockAt(4));

    private Run attempt(String work, CommandResult answer) {
        CommandRunner hosts = new ScriptedCommandRunner().sendingThrough((target, command) -> answer);
        CommandRunner runner = transcript.runner(hosts, new Origin("run", work, "Task_Step", "olga"), () -> true);
        return new Run(new Origin("run", work, "Task_Step", "olga"), Map.of(), 0, NOW, runner, null);
    }

    @Test
    void aJobIsHeldUntilItIsReleased() {
        Run first = attempt("first", STILL_RUNS);
        changes.send(first, NODE, STOP);
        assertThat(held.findUnfinished("run"))
                .extracting(HeldJobs.UnfinishedJob::node, HeldJobs.UnfinishedJob::line, HeldJobs.UnfinishedJob::sentAt)
                .containsExactly(tuple("n1", STOP.line(), NOW));
        assertThat(changes.waited(first, NODE, STOP)).isEqualTo(Duration.ofSeconds(4));

        changes.release(first, NODE, STOP);
        assertThat(held.findUnfinished("run")).isEmpty();
    }

    @Test
    void aJobThatNeverArrivedIsNoLongerHeld() {
        changes.send(attempt("first", STILL_RUNS), NODE, STOP);
        Run second = attempt("second", new CommandResult.Exited(1, Output.EMPTY, Output.EMPTY));

        assertThat(changes.pollLatest(second, NODE, STOP)).isEmpty();
        assertThat(held.findUnfinished("run")).isEmpty();
    }

    @Test
    void readsBackTheErrorOutput() {
        var failed = new CommandResult.Exited(3, Output.EMPTY, Output.of("busy"));
        Run first = attempt("first", failed);
        changes.send(first, NODE, STOP);

        assertThat(changes.recordedExit(first, NODE, STOP)).contains(failed);
    }
}
