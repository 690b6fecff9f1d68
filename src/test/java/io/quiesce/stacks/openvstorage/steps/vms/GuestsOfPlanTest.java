package io.quiesce.stacks.openvstorage.steps.vms;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.record.transcript.Answer;
import io.quiesce.record.transcript.Answer.AnsweredTask;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Question;
import io.quiesce.record.transcript.TranscriptsInMemory;
import io.quiesce.run.lock.BmcsInMemory;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunsInMemory;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.steps.SpareNodes;
import io.quiesce.steps.machines.EngineHost;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuestsOfPlanTest {

    @ParameterizedTest
    @CsvSource({"askVirtualMachinesToStop, false", "runCommand, true", "beginFlush, true"})
    void onlyASkipAtAStepForGuestsExemptsTheGuestsOfANode(String skippedStep, boolean isAsked) {
        BmcsInMemory database = new BmcsInMemory();
        Decisions decisions = TranscriptsInMemory.decisions(database.jdbc(), Clock.systemUTC());
        AnsweredTask task =
                new AnsweredTask("run of ovs", "run of ovs", "task", "Task_ResolveFailure", Question.RESOLVE_FAILURE);
        DecisionScope scope = new DecisionScope(skippedStep, Set.of("e1"));
        decisions.record(new Answer(task, "olga", "skip", "", "{}", scope, Optional.empty()));
        List<NodeToPowerOff> extras = List.of(new NodeToPowerOff("e1", "id"));
        ShutdownPlan plan = new ShutdownPlan(
                "ovs", "", List.of(), List.of(), List.of(), extras, List.of(), List.of(), List.of(), Map.of(),
                List.of());
        database.hold("ovs");
        ScriptedCommandRunner hosts = new ScriptedCommandRunner();
        hosts.when(".*virsh.*").losesTheLine();

        new GuestsOfPlan(new SpareNodes(), new EngineHost())
                .read(
                        plan,
                        new Run(
                                new Origin("run of ovs", "work", "Task_Stop", "olga"),
                                Map.of(),
                                0,
                                Instant.EPOCH,
                                hosts,
                                RunsInMemory.sources(database, Clock.systemUTC())));

        assertThat(!hosts.lines("e1").isEmpty()).isEqualTo(isAsked);
    }
}
