package io.quiesce.steps.drawn;

import static io.quiesce.run.step.FailureAssert.assertThatVariable;
import static io.quiesce.steps.support.StepFailureReason.INVALID_INPUT;
import static io.quiesce.steps.support.StepFailureReason.NO_NODE_SELECTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.ScriptedCommandRunner.Asked;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.ToldSteps;
import io.quiesce.steps.support.Placeholders;
import io.quiesce.steps.support.RunScope;
import io.quiesce.support.InEngine;
import io.quiesce.support.Part;
import io.quiesce.support.Runs;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.builder.ServiceTaskBuilder;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;

/** A command line in a diagram, in the real engine; the cluster {@code test-ovs} has a master n1, an extra n2, a backend n3. */
@InEngine
@Tag(Part.STORIES)
class RunCommandIT {

    private static final String SCRIPT = "holds test-ovs";

    @Autowired
    Runs runs;

    @Autowired
    ToldSteps told;

    @Autowired
    ScriptedCommandRunner nodes;

    @Autowired
    ClusterLocks locks;

    @Autowired
    RuntimeService runtime;

    @Autowired
    JdbcClient jdbc;

    @Autowired
    Memos memos;

    @Autowired
    Inventory inventory;

    private final List<String> started = new ArrayList<>();

    /** The run's start settings, as the cluster lock stores them. */
    private Map<String, String> settings = Map.of();

    @AfterEach
    void giveBack() {
        started.forEach(run -> {
            runtime.deleteProcessInstance(run, "the test is over");
            locks.release(run);
        });
    }

    @Test
    void sendsTheLineOfTheDiagramToTheNodesThatItSelects() {
        nodes.when("uptime --for-two").prints("up\n");

        String run = start(Map.of("nodes", "n1, n3", "command", "uptime --for-two"), Map.of());

        runs.awaitTask(run, "Task_After");
        assertThat(asked("uptime --for-two"))
                .extracting(asked -> asked.target().toString())
                .containsExactlyInAnyOrder("test-ovs/n1", "test-ovs/n3");
        assertThat(asked("uptime --for-two"))
                .extracting(asked -> asked.command().kind())
                .containsOnly(Command.Kind.READ);
    }

    @Test
    void aProcessVariableIsNeitherRunNorSelectsANode() {
        nodes.when("written by somebody|echo mine").prints("");

        String without = start(Map.of("nodes", "n1"), Map.of("command", "written by somebody", "nodes", "all"));
        runs.awaitTask(without, "Task_ResolveFailure");
        String nowhere = start(Map.of("command", "written by somebody"), Map.of("nodes", "all"));
        runs.awaitTask(nowhere, "Task_ResolveFailure");
        String with = start(Map.of("command", "echo mine", "nodes", "n2"), Map.of("command", "written by somebody"));
        runs.awaitTask(with, "Task_After");

        assertThatVariable(runtime.getVariable(without, "failure")).hasReason(INVALID_INPUT);
        assertThatVariable(runtime.getVariable(nowhere, "failure")).hasReason(NO_NODE_SELECTED);
        assertThat(asked("written by somebody")).isEmpty();
        assertThat(asked("echo mine")).hasSize(1);
    }

    @Test
    void theNodeOfTheRunComesFromTheLeaseNotFromAVariable() {
        nodes.when("uptime --here").prints("up\n");
        settings = Map.of("node", "n2");

        String run = start(Map.of("nodes", "node", "command", "uptime --here"), Map.of("node", "n1"));

        runs.awaitTask(run, "Task_After");
        assertThat(asked("uptime --here"))
                .extracting(asked -> asked.target().toString())
                .containsExactly("test-ovs/n2");
    }

    @Test
    void aRunOnAWholeClusterHasNoNodeOfItsOwn() {
        String run = start(Map.of("nodes", "node", "command", "uptime --nowhere"), Map.of("node", "n1"));

        runs.awaitTask(run, "Task_ResolveFailure");
        assertThatVariable(runtime.getVariable(run, "failure"))
                .hasReason(NO_NODE_SELECTED)
                .mentions("test-ovs");
        assertThat(asked("uptime --nowhere")).isEmpty();
    }

    @Test
    void raisesStepFailedWithNodeCommandAndOutput() {
        nodes.when("n1", "look --closely").prints("");
        nodes.when("n2", "look --closely").exits(4, "", "it is broken\n");

        String run = start(Map.of("nodes", "n1,n2", "command", "look --closely"), Map.of());

        runs.awaitTask(run, "Task_ResolveFailure");
        assertThat(runtime.getVariable(run, "failure"))
                .asString()
                .contains("\"node\":\"n2\"", "\"command\":\"look --closely\"", "it is broken", "exit code 4");
    }

    @Test
    void onlyNotesAnotherEndIfTheDiagramSaysSo() {
        nodes.when("look --gently").exits(4, "", "it is broken\n");

        String run = start(Map.of("nodes", "extra", "command", "look --gently", "onFailure", "note"), Map.of());

        runs.awaitTask(run, "Task_After");
        assertThat(notes(run))
                .contains(
                        "n2: 'look --gently' had an unexpected result, and the run continues: exit code 4: it is broken");
    }

    @Test
    void anActWhoseAnswerWasLostIsAskedAfterUnderItsId() {
        nodes.when("change --it")
                .answers(
                        new ConnectionLost("scripted: the line was cut", Output.EMPTY, Output.EMPTY),
                        new Exited(0, Output.EMPTY, Output.EMPTY));

        String run = start(Map.of("nodes", "master", "command", "change --it", "acts", "yes"), Map.of());

        runs.awaitTask(run, "Task_After");
        List<Asked> asked = asked("change --it");
        assertThat(asked).hasSize(2).extracting(one -> one.command().kind()).containsOnly(Command.Kind.ACT);
        assertThat(asked.get(1).command().id()).isEqualTo(asked.get(0).command().id());
    }

    @Test
    void anActGetsANewIdWhenItsTaskIsReachedAgain() {
        nodes.when("change --twice").prints("");
        BpmnModelInstance diagram = holdAndRun(
                        "runCommandTwice", Map.of("nodes", "n1", "command", "change --twice", "acts", "yes"))
                .userTask("Task_After")
                .connectTo("Task_RunCommand")
                .done();

        String run = started(diagram, Map.of());
        runs.awaitTask(run, "Task_After");
        runtime.createProcessInstanceModification(run)
                .cancelAllForActivity("Task_After")
                .startBeforeActivity("Task_RunCommand")
                .execute();

        await().atMost(Runs.PATIENCE).until(() -> asked("change --twice").size() == 2);
        runs.awaitTask(run, "Task_After");
        assertThat(asked("change --twice"))
                .extracting(asked -> asked.command().id())
                .doesNotHaveDuplicates();
    }

    @Test
    void goesFromNodeToNodeWhileTheChecksHold() {
        nodes.when("change --each").prints("");
        nodes.when("may .*").prints("");
        nodes.when("is-back .*").prints("");

        String run = start(
                Map.of(
                        "nodes", "all",
                        "command", "change --each",
                        "acts", "yes",
                        "atOnce", "1",
                        "before", "may {{each}} go",
                        "after", "is-back {{each}}",
                        "askOn", "n3"),
                Map.of());

        runs.awaitTask(run, "Task_After");
        assertThat(nodes.asked())
                .extracting(asked -> asked.target().node() + " " + asked.line())
                .containsSubsequence(
                        "n3 may 'n1' go",
                        "n1 change --each",
                        "n3 is-back 'n1'",
                        "n3 may 'n2' go",
                        "n2 change --each",
                        "n3 is-back 'n2'",
                        "n3 may 'n3' go",
                        "n3 change --each",
                        "n3 is-back 'n3'");
    }

    @Test
    void runsOnOneNodeThatAnswersAndKeepsTheAnswer() {
        nodes.when("n1", "count --json")
                .answers(new NotStarted(Reason.UNREACHABLE, "no route"))
                .when("n2", "count --json")
                .prints("{\"up\":[0,\"3 4\"]}");

        String run = start(
                Map.of("nodes", "all", "command", "count --json", "atOnce", "any", "answer", "/up", "keepAs", "osds"),
                Map.of());

        runs.awaitTask(run, "Task_After");
        assertThat(runtime.getVariable(run, "osds")).isEqualTo("0 3 4");
        assertThat(Placeholders.read(scope(run), memos.forRun(run))).containsEntry("osds", List.of("0", "3 4"));
        assertThat(asked("count --json"))
                .extracting(asked -> asked.target().node())
                .containsExactly("n1", "n2");
    }

    @ParameterizedTest
    @CsvSource({"note, Task_After", "raise, Task_ResolveFailure"})
    void aCommandThatFailsHasAnEmptyAnswer(String onFailure, String next) {
        nodes.when("count --" + onFailure).exits(1, "7", "");

        String run = start(
                Map.of("nodes", "n1", "command", "count --" + onFailure, "onFailure", onFailure, "keepAs", "osds"),
                Map.of("osds", "6"));

        runs.awaitTask(run, next);
        assertThat(runtime.getVariable(run, "osds")).isEqualTo("");
        assertThat(Placeholders.read(scope(run), memos.forRun(run))).containsEntry("osds", List.of());
    }

    @Test
    void eachCallOfAWaitHasSamplesOfItsOwn() {
        nodes.when("is --quiet").prints("");
        runs.deploy(Bpmn.createExecutableProcess("waitOnce")
                .startEvent()
                .serviceTask("Task_SampleCommand")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${sampleCommand}")
                .endEvent()
                .done());
        BpmnModelInstance diagram = hold("waitTwice")
                .callActivity("Call_Wait")
                .calledElement("waitOnce")
                .userTask("Task_After")
                .endEvent()
                .done();
        hand(diagram, "nodes", "n1");
        hand(diagram, "command", "is --quiet");

        String run = started(diagram, Map.of());
        runs.awaitTask(run, "Task_After");
        runtime.createProcessInstanceModification(run)
                .cancelAllForActivity("Task_After")
                .startBeforeActivity("Call_Wait")
                .execute();

        runs.awaitTask(run, "Task_After");
        assertThat(jdbc.sql("select drain from sample where root_id = ?")
                        .param(run)
                        .query(String.class)
                        .list())
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void aWaitForEveryNodeCountsWhatIsLeftOnAllOfThem() {
        nodes.when("busy --every").prints("0\n").when("n2", "busy --every").prints("7\n");

        String run = waitFor("busy --every", Map.of("ask", "every"));

        runs.awaitTask(run, "Task_After");
        assertThat(runtime.getVariable(run, "drained")).isEqualTo(false);
        assertThat(runtime.getVariable(run, "drain")).asString().contains("7 things", "n2");
    }

    @Test
    void aWaitForEveryNodeDoesNotEndWhileOneIsSilent() {
        nodes.when("busy --silent").prints("0\n").when("n3", "busy --silent").isNotStarted(Reason.UNREACHABLE);

        runs.awaitTask(waitFor("busy --silent", Map.of("ask", "every")), "Task_ResolveFailure");
    }

    @Test
    void aZeroWithErrorOutputIsTrustedOnlyIfThatIsDeclaredHarmless() {
        nodes.when("busy --pipe").exits(0, "0\n", "cat: missing: No such file\n");

        String suspect = waitFor("busy --pipe", Map.of("ask", "first"));
        runs.awaitTask(suspect, "Task_ResolveFailure");
        String harmless = waitFor("busy --pipe", Map.of("ask", "first", "errorOutput", "harmless"));
        runs.awaitTask(harmless, "Task_After");

        assertThat(runtime.getVariable(harmless, "drained")).isEqualTo(true);
        assertThat(notes(harmless)).isEmpty();
    }

    @Test
    void aWaitDoesNotRunTheReasonAsCode() {
        runs.awaitTask(waitFor("eval {{reason}}", Map.of()), "Task_ResolveFailure");

        assertThat(nodes.lines()).noneMatch(line -> line.startsWith("eval"));
    }

    /** Takes one sample of the number that the command prints on all nodes. */
    private String waitFor(String command, Map<String, String> more) {
        runs.deploy(Bpmn.createExecutableProcess("sampleOnce")
                .startEvent()
                .serviceTask("Task_SampleCommand")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${sampleCommand}")
                .endEvent()
                .done());
        BpmnModelInstance diagram = hold("callSample")
                .callActivity("Call_Wait")
                .calledElement("sampleOnce")
                .camundaOut("drained", "drained")
                .camundaOut("drain", "drain")
                .userTask("Task_After")
                .moveToActivity("Call_Wait")
                .boundaryEvent("Failed")
                .error(Failure.CODE)
                .userTask("Task_ResolveFailure")
                .done();
        Map.of("nodes", "all", "command", command, "left", "text").forEach((name, text) -> hand(diagram, name, text));
        more.forEach((name, text) -> hand(diagram, name, text));
        return started(diagram, Map.of());
    }

    private List<String> notes(String run) {
        return jdbc.sql("select text from note where root_id = ?")
                .param(run)
                .query(String.class)
                .list();
    }

    private static void hand(BpmnModelInstance diagram, String target, String text) {
        CamundaIn in = diagram.newInstance(CamundaIn.class);
        in.setCamundaTarget(target);
        in.setCamundaSourceExpression(text);
        CallActivity call = diagram.getModelElementById("Call_Wait");
        call.builder().addExtensionElement(in);
    }

    private List<Asked> asked(String line) {
        return nodes.asked().stream().filter(asked -> asked.line().equals(line)).toList();
    }

    /** Takes the cluster, runs the command, and comes to Task_After, or to Task_ResolveFailure. */
    private String start(Map<String, String> inputs, Map<String, Object> variables) {
        return started(
                holdAndRun("runCommandOnce", inputs)
                        .boundaryEvent("Failed")
                        .error(Failure.CODE)
                        .userTask("Task_ResolveFailure")
                        .endEvent()
                        .moveToActivity("Task_RunCommand")
                        .userTask("Task_After")
                        .endEvent()
                        .done(),
                variables);
    }

    private static ServiceTaskBuilder holdAndRun(String process, Map<String, String> inputs) {
        ServiceTaskBuilder task = hold(process).serviceTask("Task_RunCommand");
        task.camundaAsyncBefore().camundaDelegateExpression("${runCommand}");
        inputs.forEach(task::camundaInputParameter);
        return task;
    }

    private static ServiceTaskBuilder hold(String process) {
        return Bpmn.createExecutableProcess(process)
                .startEvent()
                .serviceTask("Task_Hold")
                .camundaDelegateExpression("${delegateAsTold}");
    }

    private String started(BpmnModelInstance diagram, Map<String, Object> variables) {
        told.tellDelegate(SCRIPT, execution -> {
            locks.findByCluster("test-ovs").map(ClusterLock::runId).ifPresent(locks::release);
            String runId = execution.getProcessInstanceId();
            locks.take(new ClusterLock("test-ovs", runId, "run-command", "anna", "a test", settings, Instant.now()));
        });
        String run = runs.start(diagram, SCRIPT, variables);
        started.add(run);
        return run;
    }

    private RunScope scope(String run) {
        ClusterLock lock = locks.requireByRun(run);
        return new RunScope(lock, inventory.require(lock.cluster()));
    }
}
