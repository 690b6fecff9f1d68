package io.quiesce.run.step;

import static io.quiesce.record.transcript.TestRows.notes;
import static io.quiesce.record.transcript.TestRows.number;
import static io.quiesce.record.transcript.TestRows.text;
import static io.quiesce.record.transcript.TestRows.texts;
import static io.quiesce.run.execution.Diagrams.step;
import static io.quiesce.support.Runs.PATIENCE;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import io.quiesce.core.command.Command;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner.Named;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.BugReportText;
import io.quiesce.record.transcript.BugReports;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.record.transcript.Sample;
import io.quiesce.record.transcript.SupersededException;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.Diagrams;
import io.quiesce.run.lock.BmcIdentities;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.plan.Plans;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.camunda.bpm.engine.TaskService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

/** The work of a dead engine is taken over. The tests edit rows to look as they do after a crash. */
@InEngine
@Tag(Part.STORIES)
class TakeOverIT extends EngineWithToldSteps {

    private static final String LONG_AGO = "current_timestamp - interval '1' hour";
    private static final String OF_DEAD_ENGINE = "owner = 'a dead engine', heartbeat = " + LONG_AGO;
    private static final String OF_LIVING_ENGINE =
            "owner = 'a living engine', heartbeat = current_timestamp + interval '1' hour";
    private static final Target NODE = new Target("test-ovs", "n1");
    private static final Instant NOW = Instant.parse("2026-12-20T12:00:00Z");
    private static final Memo<String> BELIEF = new Memo<>("belief", new TypeReference<>() {}, "");
    private static final BugReportText REPORT = new BugReportText("title", "text", Map.of());

    @Autowired
    ScriptedCommandRunner nodes;

    @Autowired
    TaskService tasks;

    @Autowired
    Transcript transcript;

    @Autowired
    Memos memos;

    @Autowired
    BugReports reports;

    @Autowired
    OutstandingItems outstandingItems;

    @Autowired
    Plans plans;

    @Autowired
    NodeMachines machines;

    @Autowired
    BmcIdentities bmcs;

    /** The run whose step was given to another engine. */
    private volatile String stale = "";

    @Test
    void workOfADeadEngineIsRepeatedWithTheSameCommandIds() {
        nodes.when("touch taken-over").prints("").when("cat taken-over").prints("");
        Hang hang = steps.hanging(Outcome.done());
        AtomicInteger times = new AtomicInteger();
        String run = start("taken over", context -> {
            context.runner().run(NODE, Command.readOnly("look", "cat taken-over", Duration.ofSeconds(5)));
            context.runner().run(NODE, Command.change("touch", "touch taken-over", Duration.ofSeconds(5)));
            return times.incrementAndGet() == 1 ? hang.run(context) : Outcome.done();
        });
        hang.awaitBegun(1);

        set(run, OF_DEAD_ENGINE);

        runs.awaitOver(run);
        // the thread that lost its work is interrupted
        hang.awaitInterrupted();
        assertThat(texts(jdbc, "select distinct command_id from command where root_id = ? order by 1", run))
                .extracting(id -> id.substring(id.indexOf(".n1.")))
                .containsExactly(".n1.look", ".n1.touch", ".n1.which-machine");
        assertThat(nodes.lines()).filteredOn("touch taken-over"::equals).hasSize(1);
        assertThat(nodes.lines()).filteredOn("cat taken-over"::equals).hasSize(2);
    }

    @Test
    void workOfAnotherLivingEngineIsLeftAlone() {
        Hang hang = steps.hanging(Outcome.done());
        String run = start("alive", hang);
        hang.awaitBegun(1);

        set(run, OF_LIVING_ENGINE);

        hang.awaitInterrupted();
        await().during(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> runs.workState(run).equals("RUNNING")
                        && steps.asked("alive").size() == 1);
        runtime.deleteProcessInstance(run, "the test is over");
    }

    @Test
    void ownWorkFromBeforeARestartIsRepeatedAtOnce() {
        Hang hang = steps.hanging(Outcome.done());
        AtomicInteger times = new AtomicInteger();
        String run = start("restarted", context -> times.incrementAndGet() == 1 ? hang.run(context) : Outcome.done());
        hang.awaitBegun(1);
        set(run, OF_LIVING_ENGINE);
        hang.awaitInterrupted();
        hang.awaitGone();

        // as if no thread were running the work, although its heartbeat is fresh
        set(run, "owner = 'engine-1', heartbeat = current_timestamp + interval '1' hour");

        runs.awaitOver(run);
        assertThat(times).hasValue(2);
    }

    @Test
    void anOutcomeThatWasKeptButNotUsedMovesItsToken() {
        Hang hang = steps.hanging(Outcome.done(Map.of("left", 1)));
        steps.tell("kept", hang);
        String run = runs.start(Diagrams.stepThenTask("kept"), "kept");
        hang.awaitBegun(1);

        set(
                run,
                "state = 'ENDED', heartbeat = " + LONG_AGO
                        + ", outcome = '{\"variables\":{\"left\":2},\"shown\":{},\"failure\":null}'");

        runs.awaitTask(run, "Task_After");
        hang.letGo();
        hang.awaitGone();
        assertThat(runtime.getVariable(run, "left")).isEqualTo(2);
        assertThat(runs.workState(run)).isEqualTo("CLOSED");
    }

    @Test
    void workThatWasPutOffGoesOnWhenItsTimeHasCome() {
        AtomicInteger times = new AtomicInteger();
        String run = start(
                "put off",
                context -> times.incrementAndGet() == 1 ? Outcome.again(Duration.ofHours(1)) : Outcome.done());
        await().atMost(PATIENCE)
                .until(() -> times.get() == 1 && runs.workState(run).equals("QUEUED"));

        // a restarted engine has no alarm for this work; only the row has the due time
        set(run, "due_at = current_timestamp");

        runs.awaitOver(run);
        assertThat(times).hasValue(2);
    }

    @Test
    void anEngineThatWasGivenUpDecidesNothingAnyMore() {
        Hang late = steps.hanging(Outcome.done(Map.of("who", "the engine that was given up")));
        Hang hang = steps.hanging(Outcome.done(Map.of("who", "its successor")));
        AtomicInteger times = new AtomicInteger();
        steps.tell("given up", context -> (times.incrementAndGet() == 1 ? late : hang).run(context));
        String run = runs.start(Diagrams.stepThenTask("givenUp"), "given up");
        late.awaitBegun(1);
        set(run, OF_DEAD_ENGINE);
        hang.awaitBegun(1);

        late.letGo();
        await().during(Duration.ofMillis(500))
                .atMost(PATIENCE)
                .until(() -> runs.workState(run).equals("RUNNING"));
        hang.letGo();

        runs.awaitTask(run, "Task_After");
        assertThat(runtime.getVariable(run, "who")).isEqualTo("its successor");
    }

    @Test
    void aStepSendsNoCommandAfterAnotherEngineTookItOver() {
        nodes.when("touch too late").prints("");
        String run = start("too late", context -> {
            set(context.id(), OF_LIVING_ENGINE);
            context.runner().run(NODE, Command.change("touch", "touch too late", Duration.ofSeconds(5)));
            return Outcome.done();
        });
        await().atMost(PATIENCE).until(() -> steps.asked("too late").size() == 1);

        set(run, "state = 'QUEUED', owner = null, due_at = current_timestamp + interval '1' hour");

        assertThat(nodes.lines()).doesNotContain("touch too late");
        assertThat(number(jdbc, "select count(*) from command where root_id = ?", run))
                .isZero();
        runtime.deleteProcessInstance(run, "the test is over");
    }

    @Test
    void aStepWritesNoRowAfterAnotherEngineTookItOver() {
        Map<String, Runnable> writes = Map.ofEntries(
                entry("note", () -> transcript.note(stale, "what a stale engine believes")),
                entry(
                        "sample",
                        () -> transcript.forRun(stale).recordSample("flush", new Sample(NOW, 1, 2, "volumes", "", ""))),
                entry("point_of_no_return", () -> transcript.forRun(stale).recordPointOfNoReturn("n1")),
                entry("memo", () -> memos.forRun(stale).set(BELIEF, "what a stale engine believes")),
                entry("bug_report", () -> reports.save(stale, NOW, REPORT, REPORT, number -> "report " + number)),
                entry("debt", () -> outstandingItems.save(stale, OutstandingKind.NODES_OFF, List.of("n1"))),
                entry("plan", () -> plans.save(stale, "test-ovs", "hash", "{}", "survey")),
                entry("machine", () -> machines.save(stale, "test-ovs", List.of(new NodeMachine("n1", "id", "name")))),
                entry("power_before", () -> bmcs.savePowerBefore(stale, Map.of("n1", "ON"))));
        Map<String, String> refused = new ConcurrentHashMap<>();
        String run = start("writes too late", context -> {
            stale = context.id();
            lock(stale);
            set(stale, OF_LIVING_ENGINE);
            writes.forEach((table, write) -> refused.put(table, outcome(write)));
            transcript.note(stale, "the end of the step");
            return Outcome.done();
        });
        await().atMost(PATIENCE).until(() -> refused.size() == writes.size());

        assertThat(refused).allSatisfy((table, outcome) -> assertThat(outcome).isEqualTo("superseded"));
        assertThat(writes.keySet())
                .allSatisfy(table -> assertThat(rows(table, run)).as(table).isZero());
        await().during(Duration.ofMillis(500))
                .atMost(PATIENCE)
                .until(() -> notes(jdbc, run).isEmpty());
        assertThat(runs.workState(run)).as("it is not broken, but another's").isEqualTo("RUNNING");
        runtime.deleteProcessInstance(run, "the test is over");
    }

    @Test
    void aTakeOverDuringAWriteRollsTheWriteBack() {
        AtomicReference<String> outcome = new AtomicReference<>("");
        String run = start("stands still", context -> {
            String runId = context.id();
            lock(runId);
            context.memory().change(BELIEF, before -> "what was true");
            outcome.set(outcome(() -> context.memory().change(BELIEF, before -> {
                // another thread, since this one is within the transaction of the write
                CompletableFuture.runAsync(() -> set(runId, OF_LIVING_ENGINE)).join();
                return "what a stale engine believes";
            })));
            return Outcome.done();
        });
        await().atMost(PATIENCE).until(() -> !outcome.get().isEmpty());

        assertThat(outcome).hasValue("superseded");
        assertThat(memos.forRun(run).get(BELIEF)).isEqualTo("what was true");
        runtime.deleteProcessInstance(run, "the test is over");
    }

    @Test
    void anApprovalOfAnEngineThatWasGivenUpIsNoneOfItsSuccessorsPlan() {
        AtomicReference<String> outcome = new AtomicReference<>("");
        String run = start("approves too late", context -> {
            String runId = context.id();
            set(runId, OF_LIVING_ENGINE);
            CompletableFuture.runAsync(() -> plans.save(runId, "test-ovs", "new", "what has changed", "survey"))
                    .join();
            outcome.set(outcome(() -> plans.approve(runId, "who agreed to the old plan")));
            return Outcome.done();
        });
        await().atMost(PATIENCE).until(() -> !outcome.get().isEmpty());

        assertThat(outcome).hasValue("superseded");
        assertThat(plans.find(run).orElseThrow().approvedBy()).isNull();
        runtime.deleteProcessInstance(run, "the test is over");
    }

    /** A memo belongs to the cluster of its run's lock. */
    private void lock(String run) {
        jdbc.sql(
                        "insert into lease (lock_key, cluster, root_id, runbook, person, reason, settings, taken_at, state) values (?, ?, ?, 'r', 'p', '', '{}', current_timestamp, 'held')")
                .params(run, run, run)
                .update();
    }

    private static String outcome(Runnable write) {
        // an interrupted thread gets no connection
        Thread.interrupted();
        try {
            write.run();
            return "written";
        } catch (SupersededException superseded) {
            return "superseded";
        }
    }

    private long rows(String table, String run) {
        return number(jdbc, "select count(*) from " + table + " where root_id = ?", run);
    }

    @Test
    void aCancelledStepMayStillWriteANote() {
        Hang hang = steps.hanging(Outcome.done());
        String run = start("says so", context -> {
            Outcome outcome = hang.run(context);
            // an interrupted thread gets no connection
            Thread.interrupted();
            transcript.note(context.id(), "this was done before it was cancelled");
            return outcome;
        });
        hang.awaitBegun(1);

        runtime.deleteProcessInstance(run, "deleted in Cockpit");

        hang.awaitInterrupted();
        await().atMost(PATIENCE).until(() -> !notes(jdbc, run).isEmpty());
    }

    @Test
    void aStepWaitsUntilAnotherLivingEngineHasLeftWhatWasCancelled() {
        steps.tell("after another", context -> Outcome.done());
        String run = runs.start(
                step(Bpmn.createExecutableProcess("afterAnother").startEvent().userTask("Task_Before"), "Task_Step")
                        .endEvent()
                        .done(),
                "after another");
        jdbc.sql(
                        "insert into engine (name, incarnation, place, entered_at, heartbeat)"
                                + " values ('another engine', '1', '', current_timestamp, current_timestamp + interval '1' hour)")
                .update();
        jdbc.sql(
                        "insert into work (id, root_id, instance_id, runbook, step, bean, person, inputs, state, owner, due_at,"
                                + " round, created_at) values ('another work', ?, ?, '', '', '', '', '{}', 'CANCELLED',"
                                + " 'another engine', current_timestamp, 0, current_timestamp)")
                .params(run, run)
                .update();

        tasks.complete(runs.awaitTask(run, "Task_Before").getId());
        runs.awaitWorkState(run, "QUEUED");
        await().during(Duration.ofSeconds(1))
                .atMost(PATIENCE)
                .until(() -> steps.asked("after another").isEmpty());
        jdbc.sql("update work set owner = null where id = 'another work'").update();

        runs.awaitOver(run);
        jdbc.sql("delete from engine where name = 'another engine'").update();
    }

    @Test
    void actsOfAnOvertakenStepAreStoppedBeforeTheNextStep() {
        nodes.when("touch overtaken").losesTheLine();
        nodes.when("touch heard").prints("");
        Hang hang = steps.hanging(Outcome.done());
        List<Named> before = new CopyOnWriteArrayList<>();
        List<Named> stopped = new CopyOnWriteArrayList<>();
        steps.tell("overtaken", context -> {
            if (context.step().equals("Task_Next")) {
                stopped.addAll(nodes.stopped());
                return Outcome.done();
            }
            before.addAll(nodes.stopped());
            List.of("heard", "overtaken")
                    .forEach(what ->
                            context.runner().run(NODE, Command.change(what, "touch " + what, Duration.ofSeconds(5))));
            return hang.run(context);
        });
        var subProcess = Bpmn.createExecutableProcess("overtaken")
                .startEvent()
                .subProcess("SubProcess")
                .embeddedSubProcess()
                .startEvent();
        var interruption = step(subProcess, "Task_Step")
                .endEvent()
                .subProcessDone()
                .endEvent()
                .moveToActivity("SubProcess")
                .boundaryEvent()
                .message("Go on");
        String run = runs.start(step(interruption, "Task_Next").endEvent().done(), "overtaken");
        hang.awaitBegun(1);

        runtime.createMessageCorrelation("Go on").processInstanceId(run).correlate();

        runs.awaitOver(run);
        stopped.removeAll(before);
        assertThat(stopped).singleElement().satisfies(named -> {
            assertThat(named.target()).isEqualTo(NODE);
            assertThat(named.id()).endsWith(".n1.overtaken");
        });
        String keptActs = "select count(*) from command where root_id = ? and kind = 'act' and kept = true"
                + " and command_id like '%.overtaken'";
        assertThat(number(jdbc, keptActs, run))
                .as("acts that the node may still remember")
                .isZero();
    }

    @Test
    void cancelledWorkLosesItsOwnerOnceItsThreadStops() {
        Hang hang = steps.hanging(Outcome.done());
        String run = start("cancelled elsewhere", hang);
        hang.awaitBegun(1);

        // imitates another engine that handles the abort
        set(run, "state = 'CANCELLED'");

        hang.awaitInterrupted();
        await().atMost(PATIENCE)
                .until(() -> number(jdbc, "select count(*) from work where root_id = ? and owner is null", run) == 1);
        runtime.deleteProcessInstance(run, "the test is over");
    }

    @Test
    void actsOfEarlierRoundsAreForgottenWhenTheWorkIsOver() {
        nodes.when("touch first-round").prints("");
        Target node = new Target("test-ovs", "n2");
        String run = start("rounds", context -> {
            if (context.round() > 0) {
                return Outcome.done();
            }
            context.runner().run(node, Command.change("touch", "touch first-round", Duration.ofSeconds(5)));
            return Outcome.again(Duration.ofMillis(50));
        });
        runs.awaitOver(run);

        String id = text(jdbc, "select command_id from command where root_id = ? and kind = 'act'", run);
        await().atMost(PATIENCE).until(() -> nodes.forgotten().contains(new Named(node, id)));
    }

    @Test
    void filesOfADeadEnginesFinishedActsAreRemovedFromHosts() {
        Named ended = insertActOfDeadEngine("inherited run", "CLOSED", "'exited', 0");
        Named removedBefore = insertActOfDeadEngine("inherited run", "CLOSED", "'exited', 0");
        jdbc.sql("update command set kept = false where command_id = ?")
                .param(removedBefore.id())
                .update();

        inherit(
                "inherited run",
                () -> assertThat(nodes.forgotten()).contains(ended).doesNotContain(removedBefore));
    }

    @Test
    void anOvertakenActOfADeadEngineIsStoppedNotJustForgotten() {
        Named goesOn = insertActOfDeadEngine("overtaken run", "CANCELLED", "'connection lost', null");

        inherit("overtaken run", () -> assertThat(nodes.stopped()).contains(goesOn));

        assertThat(nodes.forgotten()).doesNotContain(goesOn);
    }

    private Named insertActOfDeadEngine(String run, String state, String outcomeAndCode) {
        Named act = new Named(new Target("test-ovs", "n3"), "of-the-dead." + UUID.randomUUID());
        jdbc.sql(
                        "insert into work (id, root_id, instance_id, runbook, step, bean, person, inputs, state, due_at, round,"
                                + " created_at, ended_at) values (?, ?, 'x', 'x', 'x', 'x', 'x', '{}', ?,"
                                + " current_timestamp, 0, current_timestamp, current_timestamp)")
                .params(act.id(), run, state)
                .update();
        jdbc.sql("insert into command (command_id, root_id, work_id, step, person, cluster, node, kind, line, input,"
                        + " kept, sent_at, ended_at, outcome, exit_code) values (?, ?, ?, 'x', 'x', 'test-ovs', 'n3', 'act',"
                        + " 'touch of-the-dead', '', true, current_timestamp, current_timestamp, " + outcomeAndCode
                        + ")")
                .params(act.id(), run, act.id())
                .update();
        return act;
    }

    /** Takes over a run that is new to this engine, and runs the assertion while the step is in flight. */
    private void inherit(String run, Runnable assertion) {
        Hang hang = steps.hanging(Outcome.done());
        String begun = start(run, hang);
        hang.awaitBegun(1);

        jdbc.sql("update work set root_id = ?, owner = 'a dead engine', heartbeat = " + LONG_AGO + " where root_id = ?")
                .params(run, begun)
                .update();

        hang.awaitBegun(2);
        assertion.run();
        hang.letGo();
        runs.awaitOver(begun);
    }

    private void set(String run, String what) {
        assertThat(jdbc.sql("update work set " + what + " where root_id = ?")
                        .param(run)
                        .update())
                .isEqualTo(1);
    }
}
