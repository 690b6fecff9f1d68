package io.quiesce.run.step;

import static io.quiesce.record.transcript.TestRows.notes;
import static io.quiesce.record.transcript.TestRows.number;
import static io.quiesce.record.transcript.TestRows.text;
import static io.quiesce.record.transcript.TestRows.texts;
import static io.quiesce.run.execution.Diagrams.step;
import static io.quiesce.support.Runs.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.run.execution.Diagrams;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLockedException;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A run is deleted, as Cockpit does it, or overtaken by an event, while a step is in flight. */
@InEngine
@Tag(Part.STORIES)
class DeletionIT extends EngineWithToldSteps {

    private static final Target NODE = new Target("test-ovs", "n3");

    @Autowired
    ScriptedCommandRunner nodes;

    @Autowired
    ClusterLocks locks;

    @Autowired
    Work work;

    @Autowired
    PlatformTransactionManager transactions;

    @AfterEach
    void giveTheClusterBack() {
        locks.findByCluster("test-ovs").ifPresent(lock -> locks.release(lock.runId()));
    }

    @Test
    void aDeletedRunIsStoppedCleanedUpAndThenGivesItsClusterBack() {
        nodes.when("begin deleted").prints("");
        CountDownLatch cleaning = new CountDownLatch(1);
        CountDownLatch begun = new CountDownLatch(1);
        AtomicReference<CommandResult> afterwards = new AtomicReference<>();
        String run = start("deleted", context -> {
            context.runner().run(NODE, Command.change("begin", "begin deleted", Duration.ofSeconds(5)));
            begun.countDown();
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                // a step that swallows the interrupt, and takes its time before it goes on
                awaitQuietly(cleaning);
                afterwards.set(
                        context.runner().run(NODE, Command.change("more", "more deleted", Duration.ofSeconds(5))));
            }
            return Outcome.done(Map.of("late", true));
        });
        lease(run);
        awaitQuietly(begun);

        runtime.deleteProcessInstance(run, "deleted in Cockpit", true);

        assertThat(runs.workState(run)).isEqualTo("CANCELLED");
        assertThat(leaseState()).isEqualTo("cleaning");
        // cleaning up waits for the step that is still in flight
        await().during(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> nodes.stopped().stream()
                        .noneMatch(stopped -> stopped.id().equals(Origin.runPrefix(run))));
        assertThatThrownBy(() -> lease("another run"))
                .isInstanceOf(ClusterLockedException.class)
                .hasMessageContaining(run);
        cleaning.countDown();

        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isEmpty());
        assertThat(nodes.stopped()).contains(new ScriptedCommandRunner.Named(NODE, Origin.runPrefix(run)));
        assertThat(afterwards.get()).isInstanceOf(CommandResult.NotStarted.class);
        assertThat(nodes.lines()).doesNotContain("more deleted");
        assertThat(runs.workState(run)).isEqualTo("CANCELLED");
        assertThat(notes(jdbc, run)).anyMatch(note -> note.contains("was deleted"));
        assertThat(number(jdbc, "select count(*) from work where root_id = ? and bean = 'cleanUpDeletedRun'", run))
                .isEqualTo(1);
    }

    @Test
    void aRunThatAnEventEndedIsNoDeletedRun() {
        Hang hang = steps.hanging(Outcome.done());
        steps.tell("aborted", hang);
        var process = Bpmn.createExecutableProcess("aborted");
        process.eventSubProcess()
                .startEvent()
                .interrupting(true)
                .message("AbortOfATest")
                .endEvent("End_Aborted");
        String run =
                runs.start(step(process.startEvent(), "Task_Step").endEvent().done(), "aborted");
        lease(run);
        hang.awaitBegun(1);

        runtime.createMessageCorrelation("AbortOfATest").processInstanceId(run).correlate();

        hang.awaitInterrupted();
        assertThat(runs.isOver(run)).isTrue();
        assertThat(runs.workState(run)).isEqualTo("CANCELLED");
        assertThat(locks.findByCluster("test-ovs")).isEmpty();
        assertThat(notes(jdbc, run)).isEmpty();
    }

    @Test
    void theNextStepBeginsWhenTheOneThatWasCancelledHasEnded() {
        CountDownLatch noticed = new CountDownLatch(1);
        CountDownLatch linger = new CountDownLatch(1);
        steps.tell("lingers", context -> {
            if (context.step().equals("Task_CleanUp")) {
                return Outcome.done();
            }
            try {
                new CountDownLatch(1).await();
            } catch (InterruptedException e) {
                noticed.countDown();
                awaitQuietly(linger);
            }
            return Outcome.done();
        });
        var process = Bpmn.createExecutableProcess("lingers");
        step(process.eventSubProcess().startEvent().interrupting(true).message("AbortOfALingeringStep"), "Task_CleanUp")
                .endEvent("End_Aborted");
        String run =
                runs.start(step(process.startEvent(), "Task_Step").endEvent().done(), "lingers");
        await().atMost(PATIENCE).until(() -> steps.asked("lingers").size() == 1);

        runtime.createMessageCorrelation("AbortOfALingeringStep")
                .processInstanceId(run)
                .correlate();
        awaitQuietly(noticed);
        await().during(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> steps.asked("lingers").size() == 1);
        linger.countDown();

        runs.awaitOver(run);
        assertThat(steps.asked("lingers")).extracting(Run::step).containsExactly("Task_Step", "Task_CleanUp");
    }

    @Test
    void aStepThatAnotherBranchTerminatedIsCancelled() {
        Hang hang = steps.hanging(Outcome.done());
        steps.tell(
                "terminated",
                context -> context.step().equals("Task_Long") ? hang.run(context) : endWhileTheOtherHangs(hang));
        var fork = Bpmn.createExecutableProcess("terminated").startEvent().parallelGateway("Fork");
        step(fork, "Task_Long").endEvent();
        BpmnModelInstance diagram =
                step(fork, "Task_Quick").endEvent("End_Terminated").done();
        EndEvent end = diagram.getModelElementById("End_Terminated");
        end.addChildElement(diagram.newInstance(TerminateEventDefinition.class));
        String run = runs.start(diagram, "terminated");
        lease(run);

        runs.awaitOver(run);

        hang.awaitInterrupted();
        assertThat(texts(jdbc, "select state from work where root_id = ? order by step", run))
                .containsExactly("CANCELLED", "CLOSED");
        assertThat(locks.findByCluster("test-ovs")).isEmpty();
    }

    /** The engine can delete an instance without the instances that it called. Those would run on as orphans. */
    @Test
    void aPhaseThatIsLeftAloneWhenItsRunIsDeletedEndsWithIt() {
        Hang hang = steps.hanging(Outcome.done());
        steps.tell("left alone", hang);
        runs.deploy(Diagrams.oneStep());
        String run = runs.start(callingOneStep("calls"), "left alone");
        lease(run);
        hang.awaitBegun(1);

        runtime.deleteProcessInstance(run, "deleted over REST", true, false, true, true);

        hang.awaitInterrupted();
        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isEmpty());
        assertThat(runtime.createProcessInstanceQuery()
                        .processDefinitionKey("oneStep")
                        .list())
                .noneMatch(instance -> run.equals(instance.getRootProcessInstanceId()));
        assertThat(runs.workState(run)).isEqualTo("CANCELLED");
    }

    @Test
    void anOrphanedPhaseEndsEvenWithoutALease() {
        runs.deploy(Diagrams.oneStep());
        Hang hang = steps.hanging(Outcome.done());
        steps.tell("left without a lease", hang);
        String run = runs.start(callingOneStep("callsWithoutLease"), "left without a lease");
        hang.awaitBegun(1);

        runtime.deleteProcessInstance(run, "deleted over REST", true, false, true, true);

        await().atMost(PATIENCE)
                .until(() -> runtime.createProcessInstanceQuery().processDefinitionKey("oneStep").list().stream()
                        .noneMatch(instance -> run.equals(instance.getRootProcessInstanceId())));
    }

    @Test
    void aDeletionThatIsRolledBackLeavesNoNote() {
        Hang hang = steps.hanging(Outcome.done());
        String run = start("rolled back", hang);
        lease(run);
        hang.awaitBegun(1);

        new TransactionTemplate(transactions).executeWithoutResult(status -> {
            runtime.deleteProcessInstance(run, "deleted in Cockpit", true);
            status.setRollbackOnly();
        });

        assertThat(runs.workState(run)).isEqualTo("RUNNING");
        assertThat(notes(jdbc, run)).isEmpty();
        assertThat(leaseState()).isEqualTo("held");
        assertThat(hang.interrupted()).isZero();
        hang.letGo();
        runs.awaitOver(run);
    }

    @Test
    void aRunThatVanishedWithoutTellingAnybodyIsCleanedUp() {
        lease("a run that is no more");

        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isEmpty());

        assertThat(notes(jdbc, "a run that is no more")).anyMatch(note -> note.contains("was deleted"));
    }

    @Test
    void brokenCleaningUpWaitsForAPersonAndIsNotBegunOverAndOver() {
        steps.tell("unused", context -> Outcome.done());

        work.beginBeside("a broken clean-up", "oneStep", "doAsTold", "olga");

        await().atMost(PATIENCE).until(() -> !notes(jdbc, "a broken clean-up").isEmpty());
        assertThat(work.isOpenBeside("a broken clean-up", "doAsTold")).isTrue();
        assertThat(notes(jdbc, "a broken clean-up")).singleElement().asString().contains("needs attention");
    }

    @Test
    void cleaningUpEndsAlsoWhenTheClusterWasGivenBackBefore() {
        work.beginBeside("a run whose cluster was given back", "oneStep", "cleanUpDeletedRun", "olga");

        await().atMost(PATIENCE)
                .until(() -> !work.isOpenBeside("a run whose cluster was given back", "cleanUpDeletedRun"));
    }

    private Outcome endWhileTheOtherHangs(Hang other) {
        other.awaitBegun(1);
        // otherwise the run may end before the test has taken its cluster lock
        await().atMost(PATIENCE).until(() -> locks.findByCluster("test-ovs").isPresent());
        return Outcome.done();
    }

    private static void awaitQuietly(CountDownLatch latch) {
        await().atMost(PATIENCE).until(() -> latch.getCount() == 0);
    }

    private void lease(String run) {
        locks.take(new ClusterLock("test-ovs", run, "oneStep", "olga", "a test", Map.of(), Instant.now()));
    }

    private String leaseState() {
        return text(jdbc, "select state from lease where cluster = 'test-ovs'");
    }

    private static BpmnModelInstance callingOneStep(String id) {
        return Bpmn.createExecutableProcess(id)
                .startEvent()
                .callActivity("Task_Call")
                .calledElement("oneStep")
                .camundaIn("script", "script")
                .endEvent()
                .done();
    }
}
