package io.quiesce.runbooks.rules;

import static io.quiesce.runbooks.rules.model.Rule.ENDLESS_WAIT;
import static io.quiesce.runbooks.rules.model.Rule.LEASE_NOT_FIRST;
import static io.quiesce.runbooks.rules.model.Rule.UNCAUGHT_ERROR;
import static io.quiesce.runbooks.rules.model.Rule.UNDEFINED_VARIABLE;
import static io.quiesce.runbooks.rules.model.Rule.UNKNOWN_OUTCOME;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.folder.Shipped;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.builder.AbstractFlowNodeBuilder;
import org.camunda.bpm.model.bpmn.builder.ProcessBuilder;
import org.camunda.bpm.model.bpmn.builder.ServiceTaskBuilder;
import org.camunda.bpm.model.bpmn.builder.SubProcessBuilder;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.LinkEventDefinition;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperty;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the flow rules on shapes that the shipped runbooks do not have. */
class SmallDiagramsTest {

    /** A step that acts on hosts and may fail. */
    private static final String ACTS = "deleteSnapshots";

    /** A step that neither acts on hosts nor fails. */
    private static final String HARMLESS = "keepShutdownRecord";

    /** An editor has led a flow back to the wrong gateway. */
    @Test
    @Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aForkIntoACycleOfGatewaysIsCheckedToTheEnd() {
        BpmnModelInstance diagram = step(start(), "Lease", "takeLease")
                .parallelGateway("Fork")
                .exclusiveGateway("One")
                .exclusiveGateway("Two")
                .connectTo("One")
                .moveToNode("Fork")
                .endEvent()
                .done();

        assertThat(elements(LEASE_NOT_FIRST, diagram)).isEmpty();
    }

    /** Each phase calls the next one twice, with another value of a variable that the last one reads. */
    @Test
    void aRunbookWithTooManyPathsToCheckIsRefused() {
        List<BpmnModelInstance> diagrams = new ArrayList<>();
        List<String> variables = new ArrayList<>();
        AbstractFlowNodeBuilder<?, ?> drawing = leaseFirst();
        for (int depth = 0; depth < 14; depth++) {
            variables.add("v" + depth);
            for (String value : List.of("true", "false")) {
                var call = drawing.callActivity().calledElement("phase" + depth);
                CamundaIn all = call.done().newInstance(CamundaIn.class);
                all.setCamundaVariables("all");
                CamundaIn own = call.done().newInstance(CamundaIn.class);
                own.setCamundaTarget("v" + depth);
                own.setCamundaSourceExpression(value);
                drawing = call.addExtensionElement(all).addExtensionElement(own);
            }
            diagrams.add(drawing.endEvent().done());
            drawing = phase("phase" + depth).startEvent();
        }
        for (String variable : variables) {
            drawing = drawing.exclusiveGateway().condition("always", "${%s || true}".formatted(variable));
        }
        diagrams.add(drawing.endEvent().done());

        assertThat(broken(diagrams.toArray(BpmnModelInstance[]::new)))
                .filteredOn(violation -> violation.rule() == Rule.LIMIT_EXCEEDED)
                .extracting(Violation::element)
                .containsExactly("x");
    }

    // ---- the cluster lock

    @Test
    void aBranchBesideTheLeaseIsAWayAroundIt() {
        var lock = step(start().parallelGateway("Fork"), "Lease", "takeLease");
        var fork = step(lock, "After", ACTS).endEvent().moveToNode("Fork");

        assertThat(leaseViolations(step(fork, "Beside", ACTS).endEvent())).containsExactly("Beside");
    }

    @Test
    void onlyGatewaysMayStandBeforeTheLease() {
        assertThat(leaseViolations(step(step(start(), "Before", HARMLESS), "Lease", "takeLease")
                        .endEvent()))
                .containsExactly("Before");
        assertThat(leaseViolations(
                        step(start().exclusiveGateway(), "Lease", "takeLease").endEvent()))
                .isEmpty();
    }

    @Test
    void theLeaseMayBeTakenInASubProcessThatTheRunbookBeginsWith() {
        assertThat(leaseViolations(leaseInSubProcess().endEvent())).isEmpty();
        assertThat(leaseViolations(leaseInSubProcess().userTask("Ask").connectTo("Sub")))
                .containsExactly("Lease");
    }

    @Test
    void aWayBackToTheLeaseIsRefused() {
        assertThat(leaseViolations(leaseFirst().userTask("Ask").connectTo("Lease")))
                .containsExactly("Lease");
        assertThat(leaseViolations(step(leaseFirst(), "Second", "takeLease").endEvent()))
                .containsExactly("Second");
    }

    private static SubProcessBuilder leaseInSubProcess() {
        return start().subProcess("Sub")
                .embeddedSubProcess()
                .startEvent()
                .serviceTask("Lease")
                .camundaDelegateExpression("${takeLease}")
                .endEvent()
                .subProcessDone();
    }

    // ---- errors

    @Test
    void anErrorOfAPhaseMayBeCaughtByItsCaller() {
        BpmnModelInstance phase =
                step(phase("phase").startEvent(), "InPhase", ACTS).endEvent().done();

        assertThat(elements(UNCAUGHT_ERROR, calling(false), phase)).containsExactly("InPhase");
        assertThat(elements(UNCAUGHT_ERROR, calling(true), phase)).isEmpty();
    }

    @Test
    void anErrorIsCaughtAboveAPhaseThatCallsAnotherOneTwice() {
        BpmnModelInstance twice = phase("phase")
                .startEvent()
                .callActivity("First")
                .calledElement("inner")
                .callActivity("Second")
                .calledElement("inner")
                .endEvent()
                .done();
        BpmnModelInstance inner =
                step(phase("inner").startEvent(), "Acts", ACTS).endEvent().done();

        assertThat(elements(UNCAUGHT_ERROR, calling(true), twice, inner)).isEmpty();
        assertThat(elements(UNCAUGHT_ERROR, calling(false), twice, inner)).containsExactly("Acts");
    }

    @Test
    void aHandlerDoesNotCatchWhatItRaisesItself() {
        ProcessBuilder process = Bpmn.createExecutableProcess("x");
        BpmnModelInstance diagram =
                step(leaseFirst(process), "Acts", ACTS).endEvent().done();
        step(process.eventSubProcess("Handler").startEvent("Failed").error("StepFailed"), "InHandler", ACTS)
                .endEvent();

        assertThat(elements(UNCAUGHT_ERROR, diagram)).containsExactly("InHandler");
    }

    // ---- waits

    @Test
    void aTimerAtTheBorderLimitsAWait() {
        assertThat(endlessWaits(waitForMessage())).containsExactly("Wait");
        assertThat(endlessWaits(late(waitForMessage()).endEvent())).isEmpty();
    }

    @Test
    void aRaceWithATimerLimitsAWait() {
        assertThat(endlessWaits(leaseFirst()
                        .eventBasedGateway()
                        .id("Race")
                        .intermediateCatchEvent("Signal")
                        .signal("s")
                        .endEvent()
                        .moveToNode("Race")
                        .intermediateCatchEvent("Late")
                        .timerWithDuration("PT1H")
                        .endEvent()))
                .isEmpty();
    }

    @Test
    void aLoneTimerIsNoEndlessWait() {
        assertThat(endlessWaits(leaseFirst()
                        .intermediateCatchEvent("Pause")
                        .timerWithDuration("PT1M")
                        .endEvent()))
                .isEmpty();
    }

    @Test
    void aLoopIsEndlessUnlessItAsks() {
        assertThat(endlessWaits(joinAndPause().userTask("Ask").connectTo("Join")))
                .isEmpty();
        assertThat(endlessWaits(joinAndPause().connectTo("Join"))).containsExactly("Pause");
    }

    /** Only a person who did not ask for the force may confirm it. */
    @Test
    void aSecondPersonWhomNobodyHasAskedForForceWaitsForEver() {
        BpmnModelInstance diagram = leaseFirst().userTask("Confirm").endEvent().done();
        ((UserTask) diagram.getModelElementById("Confirm"))
                .builder()
                .addExtensionElement(property(diagram, "choices", "confirm,refuse"));

        assertThat(elements(ENDLESS_WAIT, diagram)).containsExactly("Confirm");
    }

    @Test
    void aTimerThatEndsNothingAndTellsNobodyIsNoLimit() {
        assertThat(endlessWaits(reminded().endEvent())).containsExactly("Wait");
        assertThat(endlessWaits(reminded().userTask("Ask").endEvent())).isEmpty();
    }

    private static AbstractFlowNodeBuilder<?, ?> reminded() {
        return waitForMessage()
                .moveToActivity("Wait")
                .boundaryEvent("Reminder")
                .cancelActivity(false)
                .timerWithDuration("PT1H");
    }

    @Test
    void aLoopThatIsLeftByDefaultIsEndlessUnlessAStepGivesItUp() {
        assertThat(elements(ENDLESS_WAIT, polling("${!nodesUp}"))).containsExactly("Pause");
        assertThat(elements(ENDLESS_WAIT, polling("${worthWaiting}"))).isEmpty();
        assertThat(elements(ENDLESS_WAIT, polling("${nodesLeft}"))).isEmpty();
    }

    private static BpmnModelInstance polling(String condition) {
        return joinAndPause()
                .exclusiveGateway("Again")
                .condition("yes", condition)
                .connectTo("Join")
                .moveToNode("Again")
                .endEvent()
                .done();
    }

    @Test
    void aPersonWhoIsAskedOnlyAfterAFailureDoesNotEndALoop() {
        assertThat(endlessWaits(step(joinAndPause(), "Look", ACTS)
                        .connectTo("Join")
                        .moveToActivity("Look")
                        .boundaryEvent("Failed")
                        .error("StepFailed")
                        .userTask("Ask")
                        .connectTo("Join")))
                .containsExactly("Pause");
    }

    @Test
    void aLoopAroundAWaitingSubProcessIsEndlessUnlessItAsks() {
        assertThat(endlessWaits(waitsInSubProcess().connectTo("Sub"))).containsExactly("Sub");
        assertThat(endlessWaits(waitsInSubProcess().userTask("Ask").connectTo("Sub")))
                .isEmpty();
    }

    private static SubProcessBuilder waitsInSubProcess() {
        return leaseFirst()
                .subProcess("Sub")
                .embeddedSubProcess()
                .startEvent()
                .intermediateCatchEvent("Pause")
                .timerWithDuration("PT1M")
                .endEvent()
                .subProcessDone();
    }

    @Test
    void aWaitThatIsBegunAgainWheneverItsTimeIsOverIsEndless() {
        var wait = leaseFirst().exclusiveGateway("Join").receiveTask("Wait").message("m");

        assertThat(endlessWaits(late(wait.endEvent()).connectTo("Join"))).containsExactly("Late");
    }

    @Test
    void twoLoopsDoNotLimitEachOther() {
        assertThat(endlessWaits(beside("Other").connectTo("Second"))).containsExactly("Pause", "Other");
    }

    @Test
    void aTimerBesideALoopLimitsItOnlyIfItTerminatesOrAsks() {
        assertThat(endlessWaits(beside("Limit").endEvent())).containsExactly("Pause");
        BpmnModelInstance terminated = beside("Limit").endEvent("End").done();
        terminated.getModelElementById("End").addChildElement(terminated.newInstance(TerminateEventDefinition.class));
        assertThat(elements(ENDLESS_WAIT, terminated)).isEmpty();
        assertThat(endlessWaits(beside("Limit").userTask("Ask").connectTo("Second")))
                .isEmpty();
    }

    /** A loop, and a timer in a branch beside it. */
    private static AbstractFlowNodeBuilder<?, ?> beside(String timer) {
        return leaseFirst()
                .parallelGateway("Fork")
                .exclusiveGateway("First")
                .intermediateCatchEvent("Pause")
                .timerWithDuration("PT1M")
                .connectTo("First")
                .moveToNode("Fork")
                .exclusiveGateway("Second")
                .intermediateCatchEvent(timer)
                .timerWithDuration("PT1H");
    }

    @Test
    void aLinkGoesOnWhereItIsCaught() {
        BpmnModelInstance diagram = joinAndPause()
                .intermediateThrowEvent("Away")
                .sequenceFlowId("Jump")
                .intermediateCatchEvent("Back")
                .connectTo("Join")
                .done();
        ModelElementInstance jump = diagram.getModelElementById("Jump");
        jump.getParentElement().removeChildElement(jump);
        assertThat(elements(ENDLESS_WAIT, diagram)).isEmpty();

        for (String event : List.of("Away", "Back")) {
            LinkEventDefinition link = diagram.newInstance(LinkEventDefinition.class);
            link.setName("again");
            diagram.getModelElementById(event).addChildElement(link);
        }

        assertThat(elements(ENDLESS_WAIT, diagram)).containsExactly("Pause");
    }

    // ---- variables

    @Test
    void anInputDoesNotDefineItselfAndIsUnknownOutside() {
        BpmnModelInstance diagram = leaseFirst()
                .userTask("Ask")
                .camundaInputParameter("first", "${first}")
                .camundaInputParameter("second", "${first}")
                .exclusiveGateway("Gateway")
                .condition("yes", "${second}")
                .endEvent()
                .moveToNode("Gateway")
                .endEvent()
                .done();

        // without a start form, the rule cannot know which variables the start sets
        assertThat(broken(diagram)).extracting(Violation::rule).doesNotContain(UNDEFINED_VARIABLE);
        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(diagram)))
                .hasSize(2)
                .contains("Ask");
    }

    @Test
    void anOutcomeThatACallDoesNotTakeBackIsUnknown() {
        BpmnModelInstance phase = phaseThatSets("outcome=abandoned");

        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(asking("${outcome == 'abandoned'}")), phase))
                .hasSize(1);
        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(asking("${ended == 'abandoned'}")), phase))
                .isEmpty();
    }

    @Test
    void whatACallTakesBackIsReadInTheCalledProcess() {
        BpmnModelInstance phase = phase("phase").startEvent().endEvent().done();
        BpmnModelInstance caller = asking("${ended}");
        CamundaOut out = Shipped.outcome(caller, "Call");
        out.removeAttribute("source");

        out.setCamundaSourceExpression("${outcome == 'End'}");
        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(caller), phase)).isEmpty();
        out.setCamundaSourceExpression("${cluster == 'End'}");
        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(caller), phase)).containsExactly("Call");
    }

    @Test
    void aWordOfItsOwnIsAnOutcomeIfTheCallerAsksForIt() {
        BpmnModelInstance phase = phaseThatSets("outcome=late");

        assertThat(elements(UNKNOWN_OUTCOME, asking("${ended == 'late'}"), phase))
                .isEmpty();
        assertThat(elements(UNKNOWN_OUTCOME, asking("${ended == 'abandoned'}"), phase))
                .containsExactly("End");
    }

    private static BpmnModelInstance phaseThatSets(String assignment) {
        BpmnModelInstance diagram = phase("phase").startEvent().endEvent("End").done();
        ((EndEvent) diagram.getModelElementById("End"))
                .builder()
                .addExtensionElement(property(diagram, "sets", assignment));
        return diagram;
    }

    private static CamundaProperties property(BpmnModelInstance diagram, String name, String value) {
        CamundaProperty property = diagram.newInstance(CamundaProperty.class);
        property.setCamundaName(name);
        property.setCamundaValue(value);
        CamundaProperties properties = diagram.newInstance(CamundaProperties.class);
        properties.addChildElement(property);
        return properties;
    }

    /** Calls a phase, takes its outcome back as {@code ended}, and branches. */
    private static BpmnModelInstance asking(String condition) {
        return leaseFirst()
                .callActivity("Call")
                .calledElement("phase")
                .camundaOut("outcome", "ended")
                .exclusiveGateway("Gateway")
                .condition("yes", condition)
                .endEvent()
                .moveToNode("Gateway")
                .endEvent()
                .done();
    }

    private static BpmnModelInstance calling(boolean catches) {
        var call = leaseFirst()
                .callActivity("Call")
                .camundaAsyncBefore()
                .calledElement("phase")
                .camundaCalledElementBinding("deployment");
        call.endEvent();
        if (catches) {
            call.boundaryEvent("Failed").error("StepFailed").endEvent();
        }
        return call.done();
    }

    private static ServiceTaskBuilder leaseFirst() {
        return leaseFirst(Bpmn.createExecutableProcess("x"));
    }

    private static ServiceTaskBuilder leaseFirst(ProcessBuilder process) {
        return process.startEvent("Start").serviceTask("Lease").camundaDelegateExpression("${takeLease}");
    }

    private static ProcessBuilder phase(String id) {
        return Bpmn.createExecutableProcess(id).camundaStartableInTasklist(false);
    }

    private static ServiceTaskBuilder step(AbstractFlowNodeBuilder<?, ?> after, String id, String bean) {
        ServiceTaskBuilder task = after.serviceTask(id).camundaDelegateExpression("${" + bean + "}");
        return bean.equals("takeLease") ? task : task.camundaAsyncBefore();
    }

    private static BpmnModelInstance withStartForm(BpmnModelInstance diagram) {
        BpmnModelInstance copy = diagram.clone();
        ((StartEvent) copy.getModelElementById("Start")).setCamundaFormRef("begin");
        return copy;
    }

    private static AbstractFlowNodeBuilder<?, ?> start() {
        return Bpmn.createExecutableProcess("x").startEvent();
    }

    private static AbstractFlowNodeBuilder<?, ?> joinAndPause() {
        return leaseFirst()
                .exclusiveGateway("Join")
                .intermediateCatchEvent("Pause")
                .timerWithDuration("PT1M");
    }

    private static AbstractFlowNodeBuilder<?, ?> waitForMessage() {
        return leaseFirst().receiveTask("Wait").message("m").endEvent();
    }

    private static AbstractFlowNodeBuilder<?, ?> late(AbstractFlowNodeBuilder<?, ?> drawing) {
        return drawing.moveToActivity("Wait").boundaryEvent("Late").timerWithDuration("PT1H");
    }

    private static List<String> endlessWaits(AbstractFlowNodeBuilder<?, ?> drawing) {
        return elements(ENDLESS_WAIT, drawing.done());
    }

    private static List<String> leaseViolations(AbstractFlowNodeBuilder<?, ?> drawing) {
        return elements(LEASE_NOT_FIRST, drawing.done());
    }

    private static List<String> elements(Rule rule, BpmnModelInstance... diagrams) {
        return broken(diagrams).stream()
                .filter(violation -> violation.rule() == rule)
                .map(Violation::element)
                .toList();
    }

    private static List<Violation> broken(BpmnModelInstance... diagrams) {
        Map<String, String> resources = new TreeMap<>();
        for (BpmnModelInstance diagram : diagrams) {
            resources.put(resources.size() + ".bpmn", Bpmn.convertToString(diagram));
        }
        resources.put(
                "begin.form",
                "{\"id\": \"begin\", \"components\": [{\"type\": \"select\", \"key\": \"cluster\"},"
                        + " {\"type\": \"select\", \"key\": \"reason\"}]}");
        return Shipped.broken(resources);
    }
}
