package io.quiesce.run.gate;

import static io.quiesce.run.gate.GateRefusal.NOT_IN_PLAN;
import static io.quiesce.run.gate.GateRefusal.PLAN_NOT_APPROVED;
import static io.quiesce.run.step.FailureAssert.assertThatRefusal;
import static io.quiesce.run.step.FailureAssert.assertThatVariable;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.StepKind;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.RowMark;
import io.quiesce.run.plan.RowStatus;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunSources;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.Drawing;
import io.quiesce.steps.drawn.RunCommand;
import io.quiesce.steps.planning.DrawnRuns;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.RuntimeService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationContext;

/** What the steps refuse by themselves, with the deployment rules out of the way. */
@InEngine
@Tag(Part.STORIES)
class CommandGateIT {

    private static final String APPROVE = "Task_ApprovePlan";
    private static final Target P1 = new Target("test-plain", "p1");

    @Autowired
    ApplicationContext beans;

    @Autowired
    RuntimeService runtime;

    private DrawnRuns run;

    @BeforeEach
    void connect() {
        run = new DrawnRuns(beans);
    }

    @AfterEach
    void giveBack() {
        run.close();
    }

    private static Drawing runbook() {
        return new Drawing("guarded").lock();
    }

    @Test
    void aCalledCommandBeforeTheSurveyIsRefusedAndListedAsNotRun() {
        run.start(runbook()
                .call("run-command", "nodes", "p1", "command", "drawn stop database")
                .survey()
                .approval());

        String phase = run.awaitTask("Task_ResolveFailure").getProcessInstanceId();
        assertThatVariable(runtime.getVariable(phase, "failure")).hasReason(PLAN_NOT_APPROVED);
        run.answer("Task_ResolveFailure", "skip");
        run.awaitTask(APPROVE);

        assertThat(run.sent()).isEmpty();
        assertThat(run.plan())
                .extracting(DrawnRow::what, DrawnRow::status)
                .containsExactly(tuple("drawn stop database", RowStatus.NOT_RUN));
    }

    /** The engine reads the text True as true, whatever a rule makes of it. */
    @ParameterizedTest
    @ValueSource(strings = {"${stopFirst == true}", "${not empty stopFirst}"})
    void aChangeIsRefusedWhicheverValueLedToIt(String condition) {
        run.nodes.when("drawn choose").prints("True");

        run.start(runbook()
                .read("drawn choose", "keepAs", "stopFirst")
                .branch(
                        condition,
                        then -> then.change("drawn stop").orElse(refused -> refused.read("drawn tell")),
                        no -> {})
                .survey()
                .approval());

        run.awaitTask(APPROVE);
        assertThat(run.sentLines()).containsExactly("drawn choose", "drawn tell");
    }

    @Test
    void aChangeIsRefusedIfTheApprovalIsInAPhaseOrOnAnotherBranch() {
        Drawing asking = new Drawing("asking").survey().approval();

        run.start(
                runbook()
                        .change("drawn first")
                        .orElse(refused -> {})
                        .parallel(
                                "parallelGateway",
                                one -> one.call("asking"),
                                other -> other.change("drawn beside")
                                        .orElse(refused -> refused.ask("Task_Refused", "ok"))),
                asking);

        run.awaitTask(APPROVE);
        run.awaitTask("Task_Refused");
        assertThat(run.sent()).isEmpty();
    }

    @Test
    void aPhaseThatIsCalledBeforeAndAfterTheApprovalHasRunOnlyOnce() {
        Drawing phase = new Drawing("looking").read("drawn timeout 60 systemctl stop database");

        run.start(
                runbook()
                        .call("looking")
                        .survey()
                        .read("drawn between")
                        .approval()
                        .call("looking"),
                phase);

        run.awaitTask(APPROVE);
        assertThat(run.plan())
                .extracting(DrawnRow::what, DrawnRow::status)
                .containsExactly(
                        tuple("drawn timeout 60 systemctl stop database", RowStatus.RAN),
                        tuple("drawn between", RowStatus.RAN),
                        tuple("drawn timeout 60 systemctl stop database", RowStatus.TO_COME));
    }

    @Test
    void aPhaseWithAShippedIdIsComparedWithTheOneInTheJar() {
        Drawing phase = new Drawing("stop-applications").read("drawn look");

        run.start(runbook().survey().approval().call("stop-applications", "nodes", "all"), phase);

        run.awaitTask(APPROVE);
        assertThat(run.plan())
                .extracting(DrawnRow::kind, DrawnRow::mark)
                .containsExactly(tuple(StepKind.change, RowMark.REMOVED), tuple(StepKind.read, RowMark.ADDED));
    }

    @Test
    void aRunbookWithoutAnApprovalMakesItsChanges() {
        run.start(runbook().change("drawn stop").call("run-command", "nodes", "p1", "command", "drawn start"));

        run.awaitEnd();
        assertThat(run.sentLines()).containsExactly("drawn stop", "drawn start");
    }

    @Test
    void withoutASurveyTheEditorsOwnApprovalCounts() {
        run.start(runbook()
                .change("drawn early")
                .orElse(refused -> {})
                .ask("Task_Sure", "approve,deny")
                .change("drawn late"));

        run.answer("Task_Sure", "approve");

        run.awaitEnd();
        assertThat(run.sentLines()).containsExactly("drawn late");
    }

    @Test
    void noStepChangesAnythingBeforeTheApprovalButTheCleanUp() {
        run.start(runbook().survey().approval());
        run.awaitTask(APPROVE);
        ScriptedCommandRunner hosts = new ScriptedCommandRunner().when(".*").prints("");
        Duration deadline = Duration.ofSeconds(1);
        CommandRunner anyStep = guarded(context -> Outcome.done(), "Task_Any", Map.of(), hosts);

        for (Command change : List.of(
                Command.change("a", "stop", deadline),
                Command.longChange("b", "stop", deadline),
                Command.lastChange("c", "stop", deadline),
                Command.power("d", "power on", deadline),
                Command.power("e", "power force-off", deadline))) {
            assertThatThrownBy(() -> anyStep.run(P1, change)).isInstanceOf(StepRefusedException.class);
        }
        anyStep.run(P1, Command.power("f", "power state", deadline));
        guarded(beans.getBean("cleanUpRun", Step.class), "Task_CleanUp", Map.of(), hosts)
                .run(P1, Command.change("g", "remove", deadline));

        assertThat(hosts.lines()).containsExactly("power state", "remove");
    }

    @Test
    void afterTheApprovalAReadThatThePlanDoesNotListIsRefused() {
        run.start(runbook().survey().approval().ask("Task_Pause", "ok").read("drawn look"));
        run.answer(APPROVE, "approve");
        run.awaitTask("Task_Pause");
        ScriptedCommandRunner hosts = new ScriptedCommandRunner().when(".*").prints("");
        Map<String, String> inputs = Map.of("nodes", "p1", "command", "drawn other");
        CommandRunner runner =
                guarded(beans.getBean(RunCommand.class), run.plan().get(0).task(), inputs, hosts);

        assertThatRefusal(() -> runner.run(P1, Command.readOnly("a", "drawn other", Duration.ofSeconds(1))))
                .hasReason(NOT_IN_PLAN)
                .mentions("drawn other");
        assertThat(hosts.lines()).isEmpty();
    }

    private CommandRunner guarded(Step step, String task, Map<String, String> inputs, CommandRunner hosts) {
        Run context = new Run(
                new Origin(run.id(), "work", task, "olga"),
                inputs,
                0,
                Instant.now(),
                hosts,
                beans.getBean(RunSources.class));
        return beans.getBean(CommandGate.class).guard(context, step);
    }
}
