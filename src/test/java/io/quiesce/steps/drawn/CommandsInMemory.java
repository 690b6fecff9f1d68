package io.quiesce.steps.drawn;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.inventory.Inventory;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.RunMemosInMemory;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.execution.HeldJobs;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.lock.PlansInMemory;
import io.quiesce.run.plan.CommandSpec;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.ServicesForSteps;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.steps.planning.PlanFixtures;
import io.quiesce.steps.support.Participants;
import io.quiesce.steps.support.ParticipantsFixture;
import io.quiesce.steps.support.RunValues;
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
import javax.sql.DataSource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;

/** The turns of commands for a run that holds the cluster {@code test-ovs}, on a database in memory. */
final class CommandsInMemory {

    static final String RUN = "run of test-ovs";

    /** The values that fill the placeholders of a command. */
    final Map<String, List<String>> placeholders = new HashMap<>();

    /** The deployed scripts, by name. */
    final Map<String, String> scripts = new HashMap<>();

    private final BmcsInMemory kept = new BmcsInMemory();
    private final DataSource database = PlansInMemory.database();
    private final JdbcClient jdbc = JdbcClient.create(database);
    private final Transcript transcript =
            TranscriptsInMemory.transcript(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC());
    private final Decisions decisions = TranscriptsInMemory.decisions(jdbc, Clock.systemUTC());
    private final RunValues values = new RunValues(RunMemosInMemory.at(Clock.systemUTC()), kept.leases());

    private final Participants participants = ParticipantsFixture.of(kept.leases(), decisions);

    CommandsInMemory() {
        kept.hold("test-ovs");
        // job directories are held only while the transcript's database shows a lock of the run
        jdbc.sql("insert into lease (lock_key, cluster, root_id, runbook, person, reason, settings, taken_at, state)"
                        + " values ('test-ovs', 'test-ovs', ?, 'r', 'p', '', '{}', current_timestamp, 'held')")
                .param(RUN)
                .update();
    }

    /** Takes one round, this long after {@link Instant#EPOCH}. */
    CommandTurns.Round next(String workId, Map<String, String> inputs, CommandRunner runner, Duration waited) {
        Clock clock = Clock.fixed(Instant.EPOCH.plus(waited), ZoneOffset.UTC);
        StepContext context = new StepContext(
                RUN,
                workId,
                "Task_Go",
                "olga",
                inputs,
                0,
                Instant.EPOCH,
                runner,
                ServicesForSteps.of(transcript, clock));
        HeldJobs held = new HeldJobs(
                jdbc,
                transcript,
                TranscriptsInMemory.entries(jdbc, new DataSourceTransactionManager(database), Clock.systemUTC()));
        CommandRetries retries = new CommandRetries(values, held, decisions);
        ParsedCommand order = CommandInputParser.read(
                context,
                CommandSpec.of(SharedSteps.RUN_COMMAND, inputs),
                PlanFixtures.whole(PlanFixtures.TEST_OVS),
                placeholders);
        DrawnChanges changes =
                new DrawnChanges(new OpenChanges(jdbc, transcript, clock, new Inventory(List.of())), participants);
        return new CommandTurns(values, retries, changes, participants).next(context, order, scripts(context));
    }

    RunScripts scripts(StepContext context) {
        return new RunScripts(context, ScriptFiles.of(scripts), Map::of, values, "");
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
