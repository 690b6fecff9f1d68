package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.Sketch.CAMUNDA;
import static io.quiesce.runbooks.folder.Shipped.edited;
import static io.quiesce.runbooks.folder.Shipped.erased;
import static io.quiesce.runbooks.folder.Shipped.redrawn;
import static io.quiesce.runbooks.folder.Shipped.runbook;
import static io.quiesce.runbooks.folder.Shipped.swapped;
import static io.quiesce.runbooks.folder.Shipped.without;
import static io.quiesce.runbooks.rules.model.Rule.ABANDONMENT_IGNORED;
import static io.quiesce.runbooks.rules.model.Rule.ANSWERS_NOT_TOLD_APART;
import static io.quiesce.runbooks.rules.model.Rule.ASYNC_BEFORE;
import static io.quiesce.runbooks.rules.model.Rule.BROKEN_EXCEPTION;
import static io.quiesce.runbooks.rules.model.Rule.BROKEN_EXPRESSION;
import static io.quiesce.runbooks.rules.model.Rule.BROKEN_TIMER;
import static io.quiesce.runbooks.rules.model.Rule.CALL_BINDING;
import static io.quiesce.runbooks.rules.model.Rule.CHOICES_NOT_OFFERED;
import static io.quiesce.runbooks.rules.model.Rule.DECISION_NOT_LOCAL;
import static io.quiesce.runbooks.rules.model.Rule.DONE_UNSEEN;
import static io.quiesce.runbooks.rules.model.Rule.ENDLESS_WAIT;
import static io.quiesce.runbooks.rules.model.Rule.FIELD_NOT_SHOWN;
import static io.quiesce.runbooks.rules.model.Rule.FORCE_NOT_CONFIRMED;
import static io.quiesce.runbooks.rules.model.Rule.FOREIGN_CODE;
import static io.quiesce.runbooks.rules.model.Rule.FORM_REFERENCE;
import static io.quiesce.runbooks.rules.model.Rule.HISTORY_TIME_TO_LIVE;
import static io.quiesce.runbooks.rules.model.Rule.LEASE_NOT_FIRST;
import static io.quiesce.runbooks.rules.model.Rule.MISSING_FORM;
import static io.quiesce.runbooks.rules.model.Rule.MISSING_PARAMETER;
import static io.quiesce.runbooks.rules.model.Rule.MISSING_PROCESS;
import static io.quiesce.runbooks.rules.model.Rule.NO_RUNBOOK;
import static io.quiesce.runbooks.rules.model.Rule.PLAN_NOT_APPROVED;
import static io.quiesce.runbooks.rules.model.Rule.REFUSED_VALUE;
import static io.quiesce.runbooks.rules.model.Rule.STARTABLE_PHASE;
import static io.quiesce.runbooks.rules.model.Rule.START_FORM_MISFIT;
import static io.quiesce.runbooks.rules.model.Rule.STEP_TOO_EARLY;
import static io.quiesce.runbooks.rules.model.Rule.STEP_WITHOUT_ITS_END;
import static io.quiesce.runbooks.rules.model.Rule.TEXT_TOO_LONG;
import static io.quiesce.runbooks.rules.model.Rule.TEXT_WITHOUT_LIMIT;
import static io.quiesce.runbooks.rules.model.Rule.UNCALLED_PHASE;
import static io.quiesce.runbooks.rules.model.Rule.UNCAUGHT_ERROR;
import static io.quiesce.runbooks.rules.model.Rule.UNDEFINED_VARIABLE;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_ERROR;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_NODES;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_OUTCOME;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_PARAMETER;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_RUNBOOK;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_STEP;
import static io.quiesce.runbooks.rules.model.Rule.UNREADABLE_FILE;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.Sketch;
import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EscalationEventDefinition;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Element;

/** Breaks shipped runbooks in one place each. Exactly the matching rule must refuse each, at that place. */
class BrokenRunbooksTest {

    private static final String SHUTDOWN = "open-vstorage-shutdown";
    private static final String RESTART = "open-vstorage-restart";
    private static final String STOP = "open-vstorage-stop-server";
    private static final String HEALTH = "open-vstorage-health-check";
    private static final String LEAVE = "vxvm-clean-leave";
    private static final String REJOIN = "vxvm-rejoin";
    private static final String ASSESS = "vxvm-assess-recovery";
    private static final String FLUSH = "flush-volumes";

    /**
     * One way to break a runbook.
     *
     * @param does what somebody did to it
     * @param file the file that is refused
     * @param element the element that is refused, or empty for the file as a whole
     */
    record Mutation(
            String does,
            String runbook,
            UnaryOperator<Map<String, String>> change,
            Rule rule,
            String file,
            String element) {
        @Override
        public String toString() {
            return "%s: %s (%s)".formatted(runbook, does, rule.id());
        }
    }

    static Stream<Mutation> mutations() {
        return Stream.of(
                        files(),
                        processes(),
                        arrows(),
                        steps(),
                        parameters(),
                        variables(),
                        timers(),
                        lengths(),
                        errors(),
                        waits(),
                        lease(),
                        paths(),
                        forms())
                .flatMap(mutations -> mutations);
    }

    private static Stream<Mutation> files() {
        return Stream.of(
                when("cut off in the middle", SHUTDOWN, FLUSH)
                        .editing(bpmn(FLUSH), text -> text.substring(0, text.length() / 2))
                        .breaks(UNREADABLE_FILE, ""),
                when("a second pool that does not say what it is", ASSESS)
                        .replacing("<bpmn:process ", "<bpmn:process id=\"vendor\" /><bpmn:process ")
                        .breaks(UNREADABLE_FILE, "vendor"),
                new Mutation(
                        "a form without its first brace",
                        SHUTDOWN,
                        it -> edited(it, form("approve-plan"), text -> text.substring(1)),
                        UNREADABLE_FILE,
                        form("approve-plan"),
                        ""),
                new Mutation(
                        "forms alone",
                        ASSESS,
                        it -> it.entrySet().stream()
                                .filter(resource -> resource.getKey().endsWith(".form"))
                                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                        NO_RUNBOOK,
                        form("decide-long-recovery"),
                        ""),
                when("a phase left out", SHUTDOWN).omitting(bpmn(FLUSH)).breaks(MISSING_PROCESS, "Call_FlushVolumes"),
                when("a form left out", SHUTDOWN)
                        .omitting(form("approve-plan"))
                        .breaks(MISSING_FORM, "Task_ApprovePlan"),
                when("a start form left out", REJOIN)
                        .omitting(form("vxvm-rejoin-start"))
                        .breaks(MISSING_FORM, "Start_RejoinRequested"),
                new Mutation(
                        "a phase of another runbook added",
                        ASSESS,
                        it -> {
                            Map<String, String> more = new TreeMap<>(it);
                            more.put(bpmn("hand-over-master"), runbook(LEAVE).get(bpmn("hand-over-master")));
                            more.put(form("resolve-failure"), runbook(LEAVE).get(form("resolve-failure")));
                            return more;
                        },
                        UNCALLED_PHASE,
                        bpmn("hand-over-master"),
                        "hand-over-master"));
    }

    private static Stream<Mutation> arrows() {
        return Stream.of(
                when("a step that no arrow reaches", SHUTDOWN)
                        .sketching(sketch -> sketch.copy(
                                        sketch.byId("Call_FlushVolumes"), sketch.byId("Call_FlushVolumes"))
                                .setAttribute("id", "Stray"))
                        .breaks(Rule.UNREACHABLE_ELEMENT, "Stray"),
                when("an arrow straight to the end", SHUTDOWN)
                        .sketching(sketch -> sketch.lead(
                                sketch.byId("Flow_StopVirtualMachines_FlushVolumes"),
                                sketch.byId("End_AllPhasesAreOver")))
                        .breaks(Rule.UNREACHABLE_ELEMENT, "Call_FlushVolumes"),
                when("an end of a sub-process deleted", SHUTDOWN)
                        .erasing("End_AllPhasesAreOver")
                        .breaks(Rule.DEAD_END, "Call_PowerOffBackend"),
                when("an end in a phase deleted", SHUTDOWN, "power-off-nodes")
                        .erasing("End_NodesAreDown")
                        .breaks(Rule.DEAD_END, "Task_WaitUntilDown"),
                when("an arrow that leads back without a pause", ASSESS)
                        .sketching(sketch -> sketch.lead(
                                sketch.byId("Flow_AnythingToRecover_NothingNeedsRecovery"),
                                sketch.byId("Task_AssessRecovery")))
                        .breaks(Rule.ENDLESS_LOOP, "Task_AssessRecovery"),
                when("an arrow that leads back over a drain", SHUTDOWN, "stop-virtual-machines")
                        .sketching(sketch -> sketch.lead(
                                sketch.byId("Flow_DrainVirtualMachines_VmDrainOutcome"),
                                sketch.byId("Task_RecordRunningVirtualMachines")))
                        .breaks(Rule.ENDLESS_LOOP, "Task_RecordRunningVirtualMachines"),
                when("a task without a template", SHUTDOWN)
                        .sketching(sketch -> insertTask(sketch, "task"))
                        .breaks(Rule.EMPTY_TASK, "Idle"),
                when("a manual task", SHUTDOWN)
                        .sketching(sketch -> insertTask(sketch, "manualTask"))
                        .breaks(Rule.EMPTY_TASK, "Idle"),
                when("an empty command", REJOIN)
                        .replacing("sourceExpression=\"inventory:after\"", "sourceExpression=\"\"")
                        .breaks(Rule.MISSING_PARAMETER, "Call_AfterHook"),
                when("a runbook that is not executable", SHUTDOWN)
                        .replacing("isExecutable=\"true\"", "isExecutable=\"false\"")
                        .breaks(NO_RUNBOOK, SHUTDOWN));
    }

    private static void insertTask(Sketch sketch, String kind) {
        Element task = sketch.add(sketch.byId("Call_FlushVolumes"), kind, "Task");
        task.setAttribute("id", "Idle");
        sketch.insertBefore(sketch.byId("Call_FlushVolumes"), task);
    }

    private static Stream<Mutation> processes() {
        return Stream.of(
                when("a call of the latest version", SHUTDOWN)
                        .redrawing(it -> element(it, "Call_FlushVolumes", CallActivity.class)
                                .setCamundaCalledElementBinding("latest"))
                        .breaks(CALL_BINDING, "Call_FlushVolumes"),
                when("no history time to live", SHUTDOWN, FLUSH)
                        .replacing(" camunda:historyTimeToLive=\"P180D\"", "")
                        .breaks(HISTORY_TIME_TO_LIVE, FLUSH),
                when("a phase for people to start", SHUTDOWN, FLUSH)
                        .replacing(" camunda:isStartableInTasklist=\"false\"", "")
                        .breaks(STARTABLE_PHASE, FLUSH),
                when("a runbook that is a copy of none", SHUTDOWN)
                        .redrawing(it -> element(it, SHUTDOWN, Process.class).setId("open-vstorage-shut-down"))
                        .breaks(UNKNOWN_RUNBOOK, "open-vstorage-shut-down"),
                when("a long wait that does not say so", SHUTDOWN, FLUSH)
                        .replacing("<camunda:property name=\"questionType\" value=\"long-wait\" />", "")
                        .breaks(Rule.OUTDATED_FORM, "Task_DecideLongFlush"),
                when("a wait that does not say whom it asks", "ceph-shutdown", "ceph-stop-clients")
                        .replacing("<camunda:in sourceExpression=\"first\" target=\"ask\" />", "")
                        .breaks(Rule.OUTDATED_FORM, "Call_ClientsLeft"),
                when("a decision that is read from elsewhere", SHUTDOWN, FLUSH)
                        .redrawing(it -> remove(input(it, "Task_ConfirmForce", "decision")))
                        .breaks(DECISION_NOT_LOCAL, "Task_ConfirmForce"),
                when("a comment that is read from elsewhere", LEAVE, "leave-cluster")
                        .redrawing(it -> remove(input(it, "Task_ResolveFailure", "comment")))
                        .breaks(DECISION_NOT_LOCAL, "Task_ResolveFailure"));
    }

    private static Stream<Mutation> steps() {
        return Stream.of(
                when("a step with a typing error", SHUTDOWN, FLUSH)
                        .replacing("${beginFlush}", "${beginFlushing}")
                        .breaks(UNKNOWN_STEP, "Task_BeginFlush"),
                when("a bean that is no step", RESTART, "start-virtual-machines")
                        .replacing("${startVirtualMachines}", "${clock}")
                        .breaks(UNKNOWN_STEP, "Task_StartVirtualMachines"),
                when("an expression in place of a name", SHUTDOWN, FLUSH)
                        .replacing("${deleteSnapshots}", "${beans.get('deleteSnapshots')}")
                        .breaks(UNKNOWN_STEP, "Task_DeleteSnapshots"),
                when("a task that names nothing", SHUTDOWN)
                        .redrawing(it ->
                                step(it, "Task_KeepShutdownRecord").removeAttributeNs(CAMUNDA, "delegateExpression"))
                        .breaks(UNKNOWN_STEP, "Task_KeepShutdownRecord"),
                when("a step that is not asynchronous", SHUTDOWN, FLUSH)
                        .redrawing(it -> step(it, "Task_BeginFlush").setCamundaAsyncBefore(false))
                        .breaks(ASYNC_BEFORE, "Task_BeginFlush"),
                when("a lease that is taken later", LEAVE)
                        .redrawing(it -> step(it, "Task_TakeLease").setCamundaAsyncBefore(true))
                        .breaks(ASYNC_BEFORE, "Task_TakeLease"),
                when("a listener", SHUTDOWN, FLUSH)
                        .redrawing(it -> step(it, "Task_BeginFlush")
                                .builder()
                                .camundaExecutionListenerExpression("end", "${true}"))
                        .breaks(FOREIGN_CODE, "Task_BeginFlush"),
                when("a call of a method", SHUTDOWN)
                        .replacing("${powerOffBackend}", "${powerOffBackend.equals('true')}")
                        .breaks(FOREIGN_CODE, "Flow_BackendToo_PowerOffBackend"));
    }

    private static Stream<Mutation> parameters() {
        return Stream.of(
                when("a parameter with a typing error", SHUTDOWN, "power-off-nodes")
                        .redrawing(it -> parameter(it, "Task_SelectNodes", "groups", "extras"))
                        .breaks(UNKNOWN_PARAMETER, "Task_SelectNodes"),
                when("a limit that is no duration", REJOIN, "join-cluster")
                        .redrawing(it -> parameter(it, "Task_WaitForRecovery", "drainLimit", "30 minutes"))
                        .breaks(REFUSED_VALUE, "Task_WaitForRecovery"),
                when("a word that is none of the choices", SHUTDOWN, "power-off-nodes")
                        .redrawing(it -> parameter(it, "Task_SelectNodes", "group", "all"))
                        .breaks(REFUSED_VALUE, "Task_SelectNodes"),
                when("a call with a word that is none of the choices", SHUTDOWN)
                        .replacing("${&#39;extras&#39;}", "${&#39;extra&#39;}")
                        .breaks(REFUSED_VALUE, "Call_PowerOffExtras"),
                when("a node that is not in the inventory", RESTART, "start-rabbitmq")
                        .redrawing(it -> command(it, "Task_StartRabbitMq", "ovs-mx", "0"))
                        .breaks(UNKNOWN_NODES, "Task_StartRabbitMq"),
                when("exit codes that are no numbers", RESTART, "start-rabbitmq")
                        .redrawing(it -> command(it, "Task_StartRabbitMq", "master", "none"))
                        .breaks(REFUSED_VALUE, "Task_StartRabbitMq"),
                commandWith("a read that takes longer than a read may", "within", "PT2H"),
                commandWith("an answer that takes the name of the plan", "keepAs", "planHash"),
                commandWith("an answer that takes the name of the cluster", "keepAs", "cluster"),
                when("an empty parameter", SHUTDOWN, "power-off-nodes")
                        .redrawing(it -> parameter(it, "Task_SelectNodes", "group", ""))
                        .breaks(MISSING_PARAMETER, "Task_SelectNodes"),
                when("a call that hands too little over", SHUTDOWN)
                        .redrawing(it -> remove(mapping(it, "Call_PowerOffMasters", "group")))
                        .breaks(MISSING_PARAMETER, "Call_PowerOffMasters"));
    }

    private static Mutation commandWith(String does, String name, String refusedValue) {
        return when(does, RESTART, "start-rabbitmq")
                .redrawing(it -> {
                    command(it, "Task_StartRabbitMq", "master", "0");
                    parameter(it, "Task_StartRabbitMq", name, refusedValue);
                })
                .breaks(REFUSED_VALUE, "Task_StartRabbitMq");
    }

    private static Stream<Mutation> variables() {
        return Stream.of(
                when("a flag with a typing error", SHUTDOWN, FLUSH)
                        .replacing("${drained}", "${drainde}")
                        .breaks(UNDEFINED_VARIABLE, "Flow_Drained_VolumesDrained"),
                when("a timer of an unknown variable", SHUTDOWN, FLUSH)
                        .replacing("${drainLimit}", "${flushLimit}")
                        .breaks(UNDEFINED_VARIABLE, "Timer_DrainLimit"),
                when("a condition to wait for that nothing sets", LEAVE, "close-volumes")
                        .replacing("${drainStuck}", "${volumesStuck}")
                        .breaks(UNDEFINED_VARIABLE, "Condition_DrainStuck"),
                when("a number of rounds that nothing sets", SHUTDOWN)
                        .replacing("${masterCount}", "${masters}")
                        .breaks(UNDEFINED_VARIABLE, "Call_PowerOffMasters"),
                when("an answer that is copied from nowhere", SHUTDOWN)
                        .redrawing(it -> Shipped.output(it, "Task_ApprovePlan", "planDecision")
                                .setTextContent("${answer}"))
                        .breaks(UNDEFINED_VARIABLE, "Task_ApprovePlan"),
                when("an outcome that is called otherwise", STOP)
                        .redrawing(
                                it -> Shipped.outcome(it, "Call_PowerOffServer").setCamundaTarget("off"))
                        .breaks(UNDEFINED_VARIABLE, "Flow_ServerOff_ServerWentDown"),
                when("an outcome with a typing error", SHUTDOWN)
                        .redrawing(
                                it -> Shipped.outcome(it, "Call_FlushVolumes").setCamundaSource("outcom"))
                        .breaks(UNDEFINED_VARIABLE, "Call_FlushVolumes"),
                when("an end that says 'abandoned' in a word that no caller asks for", SHUTDOWN, FLUSH)
                        .replacing("outcome=abandoned", "outcome=abandonned")
                        .breaks(UNKNOWN_OUTCOME, "End_FlushAbandoned"),
                when("a new end that says nothing to the callers", SHUTDOWN, FLUSH)
                        .redrawing(it -> element(it, "SubProcess_FlushVolumes", SubProcess.class)
                                .builder()
                                .boundaryEvent("Boundary_Late")
                                .timerWithDuration("PT8H")
                                .endEvent("End_FlushIsLate"))
                        .breaks(UNKNOWN_OUTCOME, "End_FlushIsLate"),
                when("a flush that does not raise that it was abandoned", SHUTDOWN, FLUSH)
                        .redrawing(it -> it.getModelElementsByType(EscalationEventDefinition.class)
                                .forEach(BrokenRunbooksTest::remove))
                        .breaks(ABANDONMENT_IGNORED, SHUTDOWN, "Call_FlushVolumes"),
                when("a call that hands an unknown variable over", SHUTDOWN)
                        .redrawing(it ->
                                mapping(it, "Call_FlushVolumes", "drainLimit").setCamundaSource("limit"))
                        .breaks(UNDEFINED_VARIABLE, "Call_FlushVolumes"),
                when("a limit that nobody hands over", SHUTDOWN)
                        .redrawing(it -> remove(mapping(it, "Call_FlushVolumes", "drainLimit")))
                        .breaks(UNDEFINED_VARIABLE, FLUSH, "Timer_DrainLimit"),
                when("a variable of a scope that is over", SHUTDOWN, FLUSH)
                        .replacing("${drainOutcome == 'abandon'}", "${drained}")
                        .breaks(UNDEFINED_VARIABLE, "Flow_FlushAbandoned_AbandonJoin"),
                when("a comparison with one equals sign", SHUTDOWN, FLUSH)
                        .replacing("${flushDecision == 'wait'}", "${flushDecision = 'wait'}")
                        .breaks(BROKEN_EXPRESSION, "Flow_WhatNext_RearmJoin"),
                condition("a variable without its braces", "drained"),
                condition("a comparison outside the braces", "${drained} == 'true'"),
                condition("an empty condition", ""),
                when("a condition to wait for without its braces", LEAVE, "close-volumes")
                        .replacing("${drainStuck}", "drainStuck")
                        .breaks(BROKEN_EXPRESSION, "Condition_DrainStuck"),
                when("a condition that is a script", SHUTDOWN, FLUSH)
                        .redrawing(it -> element(it, "Flow_Drained_VolumesDrained", SequenceFlow.class)
                                .getConditionExpression()
                                .setLanguage("javascript"))
                        .breaks(FOREIGN_CODE, "Flow_Drained_VolumesDrained"),
                when("a brace that is not closed", HEALTH)
                        .replacing("${worthWaiting}", "${worthWaiting")
                        .breaks(BROKEN_EXPRESSION, "Flow_WorthWaiting_NextLook"));
    }

    private static Mutation condition(String does, String text) {
        return when(does, SHUTDOWN, FLUSH)
                .replacing("${drained}", text)
                .breaks(BROKEN_EXPRESSION, "Flow_Drained_VolumesDrained");
    }

    private static Stream<Mutation> timers() {
        return Stream.of(
                when("a limit in plain words", SHUTDOWN, FLUSH)
                        .replacing(">${drainLimit}<", ">10 minutes<")
                        .breaks(BROKEN_TIMER, "Timer_DrainLimit"),
                when("a duration without the T", RESTART, "power-on-nodes")
                        .replacing(">${answerLimit}<", ">P15S<")
                        .breaks(BROKEN_TIMER, "Timer_AnswerLimit"),
                when("a pause that was left empty", HEALTH)
                        .replacing(
                                "Timer_NextLook_Definition\">\n          <bpmn:timeDuration xsi:type=\"bpmn:tFormalExpression\">${nextLook}<",
                                "Timer_NextLook_Definition\">\n          <bpmn:timeDuration xsi:type=\"bpmn:tFormalExpression\"> <")
                        .breaks(BROKEN_TIMER, "Timer_NextLook"),
                when("a limit in plain words that a call hands over", SHUTDOWN)
                        .redrawing(it -> {
                            CamundaIn limit = mapping(it, "Call_FlushVolumes", "drainLimit");
                            limit.removeAttribute("source");
                            limit.setCamundaSourceExpression("30 min");
                        })
                        .breaks(BROKEN_TIMER, "Call_FlushVolumes"),
                time("a day that does not exist", "timeDate", "2026-02-30T22:15:00"),
                time("a cycle without a pause", "timeCycle", "R3"),
                time("a cycle in plain words", "timeCycle", "every hour"));
    }

    /** A timer of another kind, in place of the limit of a drain. */
    private static Mutation time(String does, String kind, String text) {
        return when(does, SHUTDOWN, FLUSH)
                .editing(
                        bpmn(FLUSH),
                        diagram -> diagram.replaceFirst(
                                "<bpmn:timeDuration( [^>]*)>\\$\\{drainLimit}</bpmn:timeDuration>",
                                "<bpmn:" + kind + "$1>" + text + "</bpmn:" + kind + ">"))
                .breaks(BROKEN_TIMER, "Timer_DrainLimit");
    }

    private static Stream<Mutation> errors() {
        return Stream.of(
                when("a phase whose failure nobody catches", LEAVE, "hand-over-master")
                        .erasing("Boundary_StepFailed")
                        .breaks(UNCAUGHT_ERROR, "Task_HandOverMaster"),
                when("an error that nothing raises", LEAVE, "hand-over-master")
                        .redrawing(it -> element(it, "SubProcess_HandOverMaster", SubProcess.class)
                                .builder()
                                .boundaryEvent("Boundary_Unlucky")
                                .error("BadLuck")
                                .connectTo("End_HandOverAbandoned"))
                        .breaks(UNKNOWN_ERROR, "Boundary_Unlucky"));
    }

    private static Stream<Mutation> waits() {
        return Stream.of(
                when("a join that waits for the way back to it", SHUTDOWN)
                        .sketching(it -> it.turnInto("parallelGateway", it.byId("Gateway_PlanAgainJoin")))
                        .breaks(ENDLESS_WAIT, "Gateway_PlanAgainJoin"),
                when("a join that waits for a way that was not chosen", SHUTDOWN, FLUSH)
                        .sketching(it -> it.turnInto("parallelGateway", it.byId("Gateway_AbandonJoin")))
                        .breaks(ENDLESS_WAIT, "Gateway_AbandonJoin"),
                when("a drain without its limit", SHUTDOWN, FLUSH)
                        .erasing("Timer_DrainLimit")
                        .breaks(ENDLESS_WAIT, "Condition_DrainStuck"),
                when("looks for nodes that nothing ends", RESTART, "power-on-nodes")
                        .erasing("Timer_AnswerLimit")
                        .breaks(ENDLESS_WAIT, "Timer_NextLook"),
                when("waiting as what happens by default", HEALTH)
                        .replacing(
                                "default=\"Flow_WorthWaiting_ProblemsStay\"", "default=\"Flow_WorthWaiting_NextLook\"")
                        .breaks(ENDLESS_WAIT, "Timer_NextLook"),
                when("a receive task", ASSESS)
                        .redrawing(it -> step(it, "Task_AssessRecovery")
                                .builder()
                                .receiveTask("Task_AwaitWord")
                                .message("Word")
                                .endEvent())
                        .breaks(ENDLESS_WAIT, "Task_AwaitWord"));
    }

    private static Stream<Mutation> lengths() {
        return Stream.of(
                when("a long version tag", ASSESS)
                        .replacing("camunda:versionTag=\"", "camunda:versionTag=\"" + "approved ".repeat(8))
                        .breaks(TEXT_TOO_LONG, ASSESS),
                when("a long name of a process", ASSESS)
                        .redrawing(it -> element(it, ASSESS, Process.class).setName("Look around. ".repeat(20)))
                        .breaks(TEXT_TOO_LONG, ASSESS),
                when("a long name of a step", ASSESS)
                        .redrawing(it -> step(it, "Task_AssessRecovery").setName("Look. ".repeat(50)))
                        .breaks(TEXT_TOO_LONG, "Task_AssessRecovery"),
                when("a long documentation of a user task", HEALTH)
                        .redrawing(it -> question(it, "Task_ResolveServices")
                                .builder()
                                .documentation("Look closely. ".repeat(300)))
                        .breaks(TEXT_TOO_LONG, "Task_ResolveServices"),
                when("a long candidate group", HEALTH)
                        .redrawing(it -> question(it, "Task_ResolveServices")
                                .setCamundaCandidateGroups("operator, " + "night-shift-".repeat(25)))
                        .breaks(TEXT_TOO_LONG, "Task_ResolveServices"));
    }

    private static Stream<Mutation> lease() {
        return Stream.of(
                when("a way around the lease", ASSESS)
                        .replacing(
                                "sourceRef=\"Start_AssessmentRequested\" targetRef=\"Task_TakeLease\"",
                                "sourceRef=\"Start_AssessmentRequested\" targetRef=\"Task_AssessRecovery\"")
                        .breaks(LEASE_NOT_FIRST, "Task_AssessRecovery"),
                when("a start that has succeeded before the lease is taken", ASSESS)
                        .redrawing(it -> element(it, "Start_AssessmentRequested", StartEvent.class)
                                .setCamundaAsyncAfter(true))
                        .breaks(LEASE_NOT_FIRST, "Start_AssessmentRequested"));
    }

    private static Stream<Mutation> paths() {
        return Stream.of(
                when("a command that acts before the approval", SHUTDOWN)
                        .sketching(it -> {
                            Element approval = it.byId("Task_ApprovePlan");
                            Element command =
                                    it.step(approval, "runCommand", "nodes", "all", "command", "sync", "acts", "yes");
                            command.setAttribute("id", "Task_FlushTooEarly");
                            it.insertBefore(approval, it.caught(command));
                        })
                        .breaks(PLAN_NOT_APPROVED, "Task_FlushTooEarly"),
                when("a forceful choice that is none any more", SHUTDOWN, "stop-virtual-machines")
                        .sketching(it -> Sketch.within(it.byId("Task_DecideLongVmDrain"), "property").stream()
                                .filter(property ->
                                        property.getAttribute("name").equals("forceful"))
                                .forEach(Sketch::delete))
                        .breaks(FORCE_NOT_CONFIRMED, "Task_DestroyVirtualMachines"),
                when("no record of what ran where", SHUTDOWN)
                        .sketching(it -> it.takeOut(it.byId("Task_KeepShutdownRecord")))
                        .breaks(STEP_TOO_EARLY, "power-off-nodes", "Task_PowerOffNodes"),
                when("nodes that nobody waits for", SHUTDOWN, "power-off-nodes")
                        .sketching(it -> it.takeOut(it.byId("Task_WaitUntilDown")))
                        .breaks(STEP_WITHOUT_ITS_END, "Task_PowerOffNodes"),
                when("a drain that is over when it is not", LEAVE, "watch-recovery")
                        .replacing("${drained}", "${!drained}")
                        .breaks(DONE_UNSEEN, "End_RecoveryIsOver"),
                when("an exception without a reason", SHUTDOWN)
                        .sketching(it -> it.annotate(it.byId("Task_KeepShutdownRecord"), "Exception to step-too-early"))
                        .breaks(BROKEN_EXCEPTION, "Annotation_New"),
                when("an abandonment that tries again", LEAVE, "hand-over-master")
                        .sketching(it -> it.lead(
                                it.byId("Flow_AfterFailure_HandOverAbandoned"), it.byId("SubProcess_HandOverMaster")))
                        .breaks(ANSWERS_NOT_TOLD_APART, "Task_ResolveFailure"));
    }

    private static Stream<Mutation> forms() {
        String shutdownStart = form("open-vstorage-shutdown-start");
        return Stream.of(
                when("a form with a typing error", SHUTDOWN, FLUSH)
                        .redrawing(it -> question(it, "Task_DecideLongFlush").setCamundaFormRef("decide-longflush"))
                        .breaks(MISSING_FORM, "Task_DecideLongFlush"),
                when("a task that shows nothing", HEALTH)
                        .redrawing(it -> question(it, "Task_ResolveServices").removeAttributeNs(CAMUNDA, "formRef"))
                        .breaks(MISSING_FORM, "Task_ResolveServices"),
                when("a start variable with a typing error", SHUTDOWN)
                        .replacingIn(shutdownStart, "\"key\": \"powerOffBackend\"", "\"key\": \"powerOfBackend\"")
                        .breaks(START_FORM_MISFIT, "Start_ShutdownRequested"),
                when("a field for a variable that steps use for themselves", SHUTDOWN)
                        .replacingIn(shutdownStart, "\"key\": \"powerOffBackend\"", "\"key\": \"planHash\"")
                        .breaks(START_FORM_MISFIT, "Start_ShutdownRequested"),
                when("a start form that does not ask for the node", REJOIN)
                        .editing(form("vxvm-rejoin-start"), text -> text.replaceFirst("\"key\": \"node\",", ""))
                        .breaks(START_FORM_MISFIT, "Start_RejoinRequested"),
                when("the latest form", SHUTDOWN, FLUSH)
                        .redrawing(it -> question(it, "Task_DecideLongFlush").setCamundaFormRefBinding("latest"))
                        .breaks(FORM_REFERENCE, "Task_DecideLongFlush"),
                when("a form by its key", SHUTDOWN)
                        .redrawing(it -> {
                            UserTask task = question(it, "Task_ApprovePlan");
                            task.removeAttributeNs(CAMUNDA, "formRef");
                            task.setCamundaFormKey("camunda-forms:deployment:forms/approve-plan.form");
                        })
                        .breaks(FORM_REFERENCE, "Task_ApprovePlan"),
                when("an answer that nobody takes", SHUTDOWN, FLUSH)
                        .replacingIn(form("decide-long-flush"), "\"value\": \"proceed\"", "\"value\": \"go-on\"")
                        .breaks(CHOICES_NOT_OFFERED, "Task_DecideLongFlush"),
                when("a form without a decision", SHUTDOWN)
                        .replacingIn(form("approve-plan"), "\"key\": \"decision\"", "\"key\": \"answer\"")
                        .breaks(CHOICES_NOT_OFFERED, "Task_ApprovePlan"),
                when("an answer that nobody can give", SHUTDOWN, FLUSH)
                        .replacing("value=\"wait,proceed,abandon\"", "value=\"wait,proceed,skip,abandon\"")
                        .breaks(CHOICES_NOT_OFFERED, "Task_DecideLongFlush"),
                when("a comment for a choice that there is not", SHUTDOWN, FLUSH)
                        .replacing("value=\"proceed,abandon\"", "value=\"proceed,abandom\"")
                        .breaks(CHOICES_NOT_OFFERED, "Task_DecideLongFlush"),
                when("a force for a choice that there is not", SHUTDOWN, FLUSH)
                        .replacing("name=\"forceful\" value=\"proceed\"", "name=\"forceful\" value=\"go-on\"")
                        .breaks(CHOICES_NOT_OFFERED, "Task_DecideLongFlush"),
                when("no choices", HEALTH)
                        .replacing("value=\"retry,restart-volumes,accept,abandon\"", "value=\" , \"")
                        .breaks(CHOICES_NOT_OFFERED, "Task_ResolveServices"),
                forceField("a file picker", "\"type\": \"textarea\"", "\"type\": \"filepicker\"", FIELD_NOT_SHOWN),
                forceField("a dynamic list", "\"type\": \"radio\"", "\"type\": \"dynamiclist\"", FIELD_NOT_SHOWN),
                forceField("a text of any length", "\"maxLength\": 2000", "\"minLength\": 1", TEXT_WITHOUT_LIMIT),
                forceField("a text that is too long", "\"maxLength\": 2000", "\"maxLength\": 4001", TEXT_WITHOUT_LIMIT),
                field(
                        "a comparison with two equals signs",
                        "resolve-failure",
                        "failure.output = \\\"\\\"",
                        "failure.output == \\\"\\\"",
                        BROKEN_EXPRESSION));
    }

    @ParameterizedTest
    @MethodSource("mutations")
    void isRefusedByItsRuleAtItsElementAndByNoOther(Mutation mutation) {
        Map<String, String> broken = mutation.change().apply(runbook(mutation.runbook()));

        // a mutation that moves an arrow may also leave loose ends
        Stream<Violation> found = Shipped.broken(broken).stream()
                .filter(violation ->
                        !Set.of(Rule.UNREACHABLE_ELEMENT, Rule.DEAD_END).contains(violation.rule())
                                || violation.rule() == mutation.rule());

        assertThat(found).singleElement().satisfies(violation -> {
            assertThat(violation.rule()).as(violation.problem()).isEqualTo(mutation.rule());
            assertThat(violation.file()).isEqualTo(mutation.file());
            if (!mutation.file().endsWith(".form")) {
                assertThat(violation.element()).isEqualTo(mutation.element());
            }
            assertThat(violation.problem()).endsWith(".");
            assertThat(violation.remedy()).endsWith(".");
        });
    }

    @Test
    void sayWhatToDoAboutAnEmptyCommandOrAChangeThatIsDeclaredReadOnly() {
        String command = "sourceExpression=\"inventory:after\"";
        Map<String, String> empty = swapped(runbook(REJOIN), bpmn(REJOIN), command, "sourceExpression=\"\"");
        Map<String, String> readOnly = when("", REJOIN)
                .sketching(sketch -> {
                    Element hook = sketch.byId("Call_AfterHook");
                    sketch.insertBefore(
                            hook,
                            sketch.caught(sketch.step(
                                    hook,
                                    "runCommand",
                                    "nodes",
                                    "all",
                                    "command",
                                    "systemctl stop ledger",
                                    "acts",
                                    "no")));
                })
                .change()
                .apply(runbook(REJOIN));

        assertThat(Shipped.broken(empty))
                .extracting(Violation::problem)
                .containsExactly("The field 'Command' of 'Run pending reboot.after hooks' is empty.");
        assertThat(Shipped.broken(readOnly))
                .extracting(Violation::remedy)
                .containsExactly("Answer 'Does it change something?' with yes, and draw the task after the approval.");
    }

    @Test
    void areThirtyAndMoreAndBreakEachRule() {
        assertThat(mutations()).hasSizeGreaterThanOrEqualTo(30);
        // the files show neither the tenant, nor the current version (UploadStoriesIT), nor the engine's verdict;
        // no single edit exceeds a limit; other tests draw whole diagrams for the remaining rules
        Set<Rule> ofFiles = EnumSet.complementOf(EnumSet.of(
                Rule.TENANT_GIVEN,
                Rule.EDITED_FILE_MISSING,
                Rule.REFUSED_BY_ENGINE,
                Rule.TOO_MANY_PATHS,
                Rule.LIMIT_EXCEEDED,
                Rule.UNUSABLE_SCRIPT,
                Rule.SCRIPT_TIMEOUT,
                Rule.SECOND_ABORT_HANDLER,
                Rule.LOOP_OVER_HOSTS,
                Rule.QUESTION_MISFIT));
        assertThat(mutations().map(Mutation::rule).collect(Collectors.toSet())).isEqualTo(ofFiles);
    }

    // ---- building mutations

    private static String bpmn(String process) {
        return "processes/" + process + ".bpmn";
    }

    private static String form(String id) {
        return "forms/" + id + ".form";
    }

    private static DiagramEdit when(String does, String runbook) {
        return when(does, runbook, runbook);
    }

    private static DiagramEdit when(String does, String runbook, String process) {
        return new DiagramEdit(does, runbook, process, UnaryOperator.identity());
    }

    /** A change to one diagram of a runbook, or to a file that this diagram uses. */
    private record DiagramEdit(String does, String runbook, String process, UnaryOperator<Map<String, String>> change) {

        DiagramEdit replacing(String old, String other) {
            return replacingIn(bpmn(process), old, other);
        }

        DiagramEdit replacingIn(String file, String old, String other) {
            return new DiagramEdit(does, runbook, process, files -> swapped(files, file, old, other));
        }

        DiagramEdit erasing(String element) {
            return new DiagramEdit(does, runbook, process, files -> erased(files, bpmn(process), element));
        }

        DiagramEdit omitting(String file) {
            return new DiagramEdit(does, runbook, process, files -> without(files, file));
        }

        DiagramEdit redrawing(Consumer<BpmnModelInstance> edit) {
            return new DiagramEdit(does, runbook, process, files -> redrawn(files, bpmn(process), edit));
        }

        DiagramEdit sketching(Consumer<Sketch> edit) {
            return editing(bpmn(process), text -> {
                Sketch sketch = Sketch.of(text);
                edit.accept(sketch);
                return sketch.text();
            });
        }

        DiagramEdit editing(String file, UnaryOperator<String> edit) {
            return new DiagramEdit(does, runbook, process, files -> edited(files, file, edit));
        }

        Mutation breaks(Rule rule, String element) {
            return breaks(rule, process, element);
        }

        Mutation breaks(Rule rule, String refusedProcess, String element) {
            return new Mutation(does, runbook, change, rule, bpmn(refusedProcess), element);
        }
    }

    private static Mutation forceField(String does, String old, String other, Rule rule) {
        return field(does, "confirm-force", old, other, rule);
    }

    private static Mutation field(String does, String form, String old, String other, Rule rule) {
        return new Mutation(does, SHUTDOWN, it -> swapped(it, form(form), old, other), rule, form(form), "");
    }

    private static <T extends ModelElementInstance> T element(BpmnModelInstance diagram, String id, Class<T> type) {
        return type.cast(diagram.getModelElementById(id));
    }

    private static ServiceTask step(BpmnModelInstance diagram, String id) {
        return diagram.getModelElementById(id);
    }

    private static UserTask question(BpmnModelInstance diagram, String id) {
        return diagram.getModelElementById(id);
    }

    private static void remove(ModelElementInstance element) {
        element.getParentElement().removeChildElement(element);
    }

    private static CamundaInputParameter input(BpmnModelInstance diagram, String task, String name) {
        return diagram.getModelElementsByType(CamundaInputParameter.class).stream()
                .filter(input -> input.getCamundaName().equals(name))
                .filter(input -> Shipped.owner(input).equals(task))
                .findFirst()
                .orElseThrow();
    }

    private static CamundaIn mapping(BpmnModelInstance diagram, String call, String target) {
        return diagram.getModelElementsByType(CamundaIn.class).stream()
                .filter(in -> target.equals(in.getCamundaTarget()))
                .filter(in -> Shipped.owner(in).equals(call))
                .findFirst()
                .orElseThrow();
    }

    /** Has a task run a command of the diagram in place of its step. */
    private static void command(BpmnModelInstance diagram, String task, String nodes, String exitCodes) {
        ServiceTask runs = step(diagram, task);
        runs.setCamundaDelegateExpression("${runCommand}");
        runs.builder()
                .camundaInputParameter("nodes", nodes)
                .camundaInputParameter("command", "uptime")
                .camundaInputParameter("exitCodes", exitCodes);
    }

    /** Gives a task this parameter, in place of one of the same name. */
    private static void parameter(BpmnModelInstance diagram, String task, String name, String value) {
        diagram.getModelElementsByType(CamundaInputParameter.class).stream()
                .filter(input -> input.getCamundaName().equals(name))
                .filter(input -> Shipped.owner(input).equals(task))
                .toList()
                .forEach(BrokenRunbooksTest::remove);
        step(diagram, task).builder().camundaInputParameter(name, value);
    }
}
