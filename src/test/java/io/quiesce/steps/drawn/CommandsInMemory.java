package io.quiesce.steps.drawn;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.steps.planning.PlanFixtures;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.springframework.jdbc.core.simple.JdbcClient;

/** The turns of commands for a run that holds the cluster {@code test-ovs}, on a database in memory. */
final class CommandsInMemory {

    static final String RUN = "run of test-ovs";

    /** The values that fill the placeholders of a command. */
    final Map<String, List<String>> placeholders = new HashMap<>();

    /** The deployed scripts, by name. */
    final Map<String, String> scripts = new HashMap<>();

    private final BmcsInMemory kept = new BmcsInMemory();
    private final JdbcClient jdbc = kept.jdbc();
    private final Transcript transcript = kept.transcript();
    private final Decisions decisions = TranscriptsInMemory.decisions(jdbc, Clock.systemUTC());

    CommandsInMemory() {
        kept.hold("test-ovs");
    }

    /** Takes one round, this long after {@link Instant#EPOCH}. */
    CommandTurns.Round next(String workId, Map<String, String> inputs, CommandRunner runner, Duration waited) {
        Clock clock = Clock.fixed(Instant.EPOCH.plus(waited), ZoneOffset.UTC);
        Run context = new Run(
                new Origin(RUN, workId, "Task_Go", "olga"),
                inputs,
                0,
                Instant.EPOCH,
                runner,
                RunsInMemory.sources(kept, clock));
        HeldJobs held = new HeldJobs(jdbc, transcript, kept.entries());
        CommandRetries retries = new CommandRetries(held);
        ParsedCommand order = CommandInputParser.read(
                context,
                CommandSpec.of(SharedSteps.RUN_COMMAND, inputs),
                PlanFixtures.whole(PlanFixtures.TEST_OVS),
                placeholders);

        return new CommandTurns(retries).next(context, order, scripts(context));
    }

    RunScripts scripts(Run context) {
        return new RunScripts(context, ScriptFiles.of(scripts), Map::of, "");
    }

    /** The runner of one piece of work, which gives commands their full ids. */
    TranscribingRunner runner(CommandRunner wire, String workId) {
        return transcript.runner(wire, new Origin(RUN, workId, "Task_Go", "olga"), () -> true);
    }

    void answer(Failure failure, String choice) {
        AnsweredTask task = new AnsweredTask(
                RUN, RUN, UUID.randomUUID().toString(), "Task_ResolveFailure", Question.RESOLVE_FAILURE);
        DecisionScope scope = new DecisionScope(SharedSteps.RUN_COMMAND, Set.copyOf(failure.objects()), Set.of());
        decisions.record(new Answer(task, "olga", choice, "", "{}", scope, Optional.empty()));
    }
}
