package io.quiesce.runbooks;

import static io.quiesce.runbooks.rules.Rule.ENDLESS_WAIT;
import static io.quiesce.runbooks.rules.Rule.LEASE_NOT_FIRST;
import static io.quiesce.runbooks.rules.Rule.UNCAUGHT_ERROR;
import static io.quiesce.runbooks.rules.Rule.UNDEFINED_VARIABLE;
import static io.quiesce.runbooks.rules.Rule.UNKNOWN_OUTCOME;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.rules.Breach;
import io.quiesce.runbooks.rules.Rule;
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
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.UserTask;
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
        BpmnModelInstance diagram = step(Bpmn.createExecutableProcess("x").startEvent(), "Lease", "takeLease")
                .parallelGateway("Fork")
                .exclusiveGateway("One")
                .exclusiveGateway("Two")
                .connectTo("One")
                .moveToNode("Fork")
                .endEvent()
                .done();

        assertThat(elements(LEASE_NOT_FIRST, diagram)).isEmpty();
    }

    // ---- the lease

    @Test
    void aBranchBesideTheLeaseIsAWayAroundIt() {
        BpmnModelInstance diagram = step(
                        step(
                                Bpmn.createExecutableProcess("x").startEvent().parallelGateway("Fork"),
                                "Lease",
                                "takeLease"),
                        "After",
                        ACTS)
                .endEvent()
                .moveToNode("Fork")
                .serviceTask("Beside")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${" + ACTS + "}")
                .endEvent()
                .done();

        assertThat(elements(LEASE_NOT_FIRST, diagram)).containsExactly("Beside");
    }

    @Test
    void onlyGatewaysMayStandBeforeTheLease() {
        assertThat(elements(
                        LEASE_NOT_FIRST,
                        step(
                                        step(Bpmn.createExecutableProcess("x").startEvent(), "Before", HARMLESS),
                                        "Lease",
                                        "takeLease")
                                .endEvent()
                                .done()))
                .containsExactly("Before");
        assertThat(elements(
                        LEASE_NOT_FIRST,
                        step(Bpmn.createExecutableProcess("x").startEvent().exclusiveGateway(), "Lease", "takeLease")
                                .endEvent()
                                .done()))
                .isEmpty();
    }

    @Test
    void theLeaseMayBeTakenInASubProcessThatTheRunbookBeginsWith() {
        assertThat(elements(LEASE_NOT_FIRST, leaseInSubProcess().endEvent().done()))
                .isEmpty();
        assertThat(elements(
                        LEASE_NOT_FIRST,
                        leaseInSubProcess().userTask("Ask").connectTo("Sub").done()))
                .containsExactly("Lease");
    }

    @Test
    void aWayBackToTheLeaseIsRefused() {
        assertThat(elements(
                        LEASE_NOT_FIRST,
                        leaseFirst("x").userTask("Ask").connectTo("Lease").done()))
                .containsExactly("Lease");
        assertThat(elements(
                        LEASE_NOT_FIRST,
                        step(leaseFirst("x"), "Second", "takeLease").endEvent().done()))
                .containsExactly("Second");
    }

    private static SubProcessBuilder leaseInSubProcess() {
        return Bpmn.createExecutableProcess("x")
                .startEvent()
                .subProcess("Sub")
                .embeddedSubProcess()
                .startEvent()
                .serviceTask("Lease")
                .camundaDelegateExpression("${takeLease}")
                .endEvent()
                .subProcessDone();
    }

    // ---- errors

    @Test
    void anErrorIsCaughtByTheCallerOrByAHandler() {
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
        process.eventSubProcess("Handler")
                .startEvent("Failed")
                .error("StepFailed")
                .serviceTask("InHandler")
                .camundaAsyncBefore()
                .camundaDelegateExpression("${" + ACTS + "}")
                .endEvent();

        assertThat(elements(UNCAUGHT_ERROR, diagram)).containsExactly("InHandler");
    }

    // ---- waits

    @Test
    void aTimerAtTheBorderOrARaceLimitsAWait() {
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .receiveTask("Wait")
                                .message("m")
                                .endEvent()
                                .done()))
                .containsExactly("Wait");
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .receiveTask("Wait")
                                .message("m")
                                .endEvent()
                                .moveToActivity("Wait")
                                .boundaryEvent("Late")
                                .timerWithDuration("PT1H")
                                .endEvent()
                                .done()))
                .isEmpty();
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .eventBasedGateway()
                                .id("Race")
                                .intermediateCatchEvent("Signal")
                                .signal("s")
                                .endEvent()
                                .moveToNode("Race")
                                .intermediateCatchEvent("Late")
                                .timerWithDuration("PT1H")
                                .endEvent()
                                .done()))
                .isEmpty();
    }

    @Test
    void aLoneTimerAndALoopThatAsksAreNoEndlessWaits() {
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .intermediateCatchEvent("Pause")
                                .timerWithDuration("PT1M")
                                .endEvent()
                                .done()))
                .isEmpty();
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .exclusiveGateway("Join")
                                .intermediateCatchEvent("Pause")
                                .timerWithDuration("PT1M")
                                .userTask("Ask")
                                .connectTo("Join")
                                .done()))
                .isEmpty();
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .exclusiveGateway("Join")
                                .intermediateCatchEvent("Pause")
                                .timerWithDuration("PT1M")
                                .connectTo("Join")
                                .done()))
                .containsExactly("Pause");
    }

    /** Only a person who did not ask for the force may confirm it. */
    @Test
    void aSecondPersonWhomNobodyHasAskedForForceWaitsForEver() {
        BpmnModelInstance diagram =
                leaseFirst("x").userTask("Confirm").endEvent().done();
        ((UserTask) diagram.getModelElementById("Confirm"))
                .builder()
                .addExtensionElement(property(diagram, "choices", "confirm,refuse"));

        assertThat(elements(ENDLESS_WAIT, diagram)).containsExactly("Confirm");
    }

    @Test
    void aTimerThatEndsNothingAndTellsNobodyIsNoLimit() {
        assertThat(elements(ENDLESS_WAIT, reminded().endEvent().done())).containsExactly("Wait");
        assertThat(elements(ENDLESS_WAIT, reminded().userTask("Ask").endEvent().done()))
                .isEmpty();
    }

    private static AbstractFlowNodeBuilder<?, ?> reminded() {
        return leaseFirst("x")
                .receiveTask("Wait")
                .message("m")
                .endEvent()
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
        return leaseFirst("x")
                .exclusiveGateway("Join")
                .intermediateCatchEvent("Pause")
                .timerWithDuration("PT1M")
                .exclusiveGateway("Again")
                .condition("yes", condition)
                .connectTo("Join")
                .moveToNode("Again")
                .endEvent()
                .done();
    }

    @Test
    void aPersonWhoIsAskedOnlyAfterAFailureDoesNotEndALoop() {
        assertThat(elements(
                        ENDLESS_WAIT,
                        step(
                                        leaseFirst("x")
                                                .exclusiveGateway("Join")
                                                .intermediateCatchEvent("Pause")
                                                .timerWithDuration("PT1M"),
                                        "Look",
                                        ACTS)
                                .connectTo("Join")
                                .moveToActivity("Look")
                                .boundaryEvent("Failed")
                                .error("StepFailed")
                                .userTask("Ask")
                                .connectTo("Join")
                                .done()))
                .containsExactly("Pause");
    }

    @Test
    void aLoopAroundASubProcessThatWaitsIsOne() {
        assertThat(elements(ENDLESS_WAIT, waitsInSubProcess().connectTo("Sub").done()))
                .containsExactly("Sub");
        assertThat(elements(
                        ENDLESS_WAIT,
                        waitsInSubProcess().userTask("Ask").connectTo("Sub").done()))
                .isEmpty();
    }

    private static SubProcessBuilder waitsInSubProcess() {
        return leaseFirst("x")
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
        assertThat(elements(
                        ENDLESS_WAIT,
                        leaseFirst("x")
                                .exclusiveGateway("Join")
                                .receiveTask("Wait")
                                .message("m")
                                .endEvent()
                                .moveToActivity("Wait")
                                .boundaryEvent("Late")
                                .timerWithDuration("PT1H")
                                .connectTo("Join")
                                .done()))
                .containsExactly("Late");
    }

    @Test
    void twoLoopsDoNotLimitEachOther() {
        assertThat(elements(ENDLESS_WAIT, beside("Other").connectTo("Second").done()))
                .containsExactly("Pause", "Other");
        assertThat(elements(ENDLESS_WAIT, beside("Limit").endEvent().done())).containsExactly("Pause");
        BpmnModelInstance terminated = beside("Limit").endEvent("End").done();
        terminated.getModelElementById("End").addChildElement(terminated.newInstance(TerminateEventDefinition.class));
        assertThat(elements(ENDLESS_WAIT, terminated)).isEmpty();
        assertThat(elements(
                        ENDLESS_WAIT,
                        beside("Limit").userTask("Ask").connectTo("Second").done()))
                .isEmpty();
    }

    /** A loop, and a timer in a branch beside it. */
    private static AbstractFlowNodeBuilder<?, ?> beside(String timer) {
        return leaseFirst("x")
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
        BpmnModelInstance diagram = leaseFirst("x")
                .exclusiveGateway("Join")
                .intermediateCatchEvent("Pause")
                .timerWithDuration("PT1M")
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
        BpmnModelInstance diagram = leaseFirst("x")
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
        assertThat(broken(diagram)).extracting(Breach::rule).doesNotContain(UNDEFINED_VARIABLE);
        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(diagram)))
                .hasSize(2)
                .contains("Ask");
    }

    @Test
    void anOutcomeThatACallDoesNotTakeBackIsUnknown() {
        BpmnModelInstance phase = phaseThatSets("outcome=abandoned");

        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(asking("${outcome == 'abandoned'}", "outcome")), phase))
                .hasSize(1);
        assertThat(elements(UNDEFINED_VARIABLE, withStartForm(asking("${ended == 'abandoned'}", "outcome")), phase))
                .isEmpty();
    }

    @Test
    void whatACallTakesBackIsReadInTheCalledProcess() {
        BpmnModelInstance phase = phase("phase").startEvent().endEvent().done();
        BpmnModelInstance caller = asking("${ended}", "outcome");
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

        assertThat(elements(UNKNOWN_OUTCOME, asking("${ended == 'late'}", "outcome"), phase))
                .isEmpty();
        assertThat(elements(UNKNOWN_OUTCOME, asking("${ended == 'abandoned'}", "outcome"), phase))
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

    /** Calls a phase, takes a variable of it back as {@code ended}, and branches. */
    private static BpmnModelInstance asking(String condition, String source) {
        return leaseFirst("x")
                .callActivity("Call")
                .calledElement("phase")
                .camundaOut(source, "ended")
                .exclusiveGateway("Gateway")
                .condition("yes", condition)
                .endEvent()
                .moveToNode("Gateway")
                .endEvent()
                .done();
    }

    private static BpmnModelInstance calling(boolean catches) {
        var call = leaseFirst("x")
                .callActivity("Call")
                .camundaAsyncBefore()
                .calledElement("phase")
                .camundaCalledElementBinding("deployment");
        var done = call.endEvent();
        return catches
                ? done.moveToActivity("Call")
                        .boundaryEvent("Failed")
                        .error("StepFailed")
                        .endEvent()
                        .done()
                : done.done();
    }

    private static ServiceTaskBuilder leaseFirst(String id) {
        return leaseFirst(Bpmn.createExecutableProcess(id));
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
        ((org.camunda.bpm.model.bpmn.instance.StartEvent) copy.getModelElementById("Start")).setCamundaFormRef("begin");
        return copy;
    }

    private static List<String> elements(Rule rule, BpmnModelInstance... diagrams) {
        return broken(diagrams).stream()
                .filter(breach -> breach.rule() == rule)
                .map(Breach::element)
                .toList();
    }

    private static List<Breach> broken(BpmnModelInstance... diagrams) {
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
