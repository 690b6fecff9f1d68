package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.files.DiagramText;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.bpmndi.BpmnEdge;
import org.camunda.bpm.model.bpmn.instance.bpmndi.BpmnShape;
import org.junit.jupiter.api.Test;

class InlinedPhasesTest {

    private static final String LEAVE = "vxvm-clean-leave.bpmn";
    private static final String PHASE = "prepare-leave.bpmn";
    private static final Map<String, String> SHIPPED =
            ShippedFiles.inJar().readDiagrams().texts();

    private static final UnaryOperator<String> AS_SHIPPED = UnaryOperator.identity();
    private static final UnaryOperator<String> LONGER_DRAIN = replacing(
            "<camunda:in source=\"drainLimit\" target=\"drainLimit\" />",
            "<camunda:in sourceExpression=\"PT2H\" target=\"drainLimit\" />");

    private static UnaryOperator<String> replacing(String text, String replacement) {
        return xml -> {
            assertThat(xml).contains(text);
            return xml.replace(text, replacement);
        };
    }

    private static Map<String, String> diagrams(UnaryOperator<String> editOfPhase, UnaryOperator<String> editOfLeave) {
        Map<String, String> diagrams = new TreeMap<>(SHIPPED);
        diagrams.compute(PHASE, (file, xml) -> editOfPhase.apply(xml));
        diagrams.compute(LEAVE, (file, xml) -> editOfLeave.apply(xml));
        return diagrams;
    }

    private static String leave(UnaryOperator<String> editOfPhase, UnaryOperator<String> editOfLeave) {
        return InlinedPhases.callEditedPhases(diagrams(editOfPhase, editOfLeave))
                .get(LEAVE);
    }

    private static List<String> calls(String leave) {
        return DiagramText.read(leave).getModelElementsByType(CallActivity.class).stream()
                .map(CallActivity::getCalledElement)
                .toList();
    }

    @Test
    void theShippedLeaveShowsItsPhasesItself() {
        assertThat(calls(leave(replacing("\n", "\r\n"), AS_SHIPPED)))
                .contains("halt-applications", "close-volumes", "wait-until-node-may-leave", "leave-cluster")
                .doesNotContain("prepare-leave");
    }

    @Test
    void aMovedShapeANewLabelAndANewerModelerChangeNothing() {
        assertThat(List.of(
                        replacing("x=\"350\" y=\"140\"", "x=\"360\" y=\"120\""),
                        replacing("Node is ready", "We are ready"),
                        replacing("exporterVersion=\"5.50.0\"", "exporterVersion=\"5.51.0\"")))
                .allSatisfy(edit -> assertThat(leave(edit, AS_SHIPPED)).isEqualTo(SHIPPED.get(LEAVE)));
    }

    @Test
    void aUsersOwnPreparationRunsInTheirPlace() {
        Map<String, String> forms = ShippedFiles.inJar().readForms().texts();

        Map<String, String> files = Runbook.among(diagrams(LONGER_DRAIN, AS_SHIPPED), forms, Map.of()).stream()
                .filter(runbook -> runbook.id().equals("vxvm-clean-leave"))
                .findFirst()
                .orElseThrow()
                .resources();

        assertThat(calls(files.get("processes/" + LEAVE)))
                .containsOnlyOnce("prepare-leave")
                .doesNotContain("halt-applications", "close-volumes");
        assertThat(files.get("processes/" + PHASE)).contains("PT2H");
        assertThat(Shipped.broken(Shipped.submission(files))).isEmpty();
    }

    @Test
    void eachLineOfTheShorterLeaveReachesItsShape() {
        BpmnModelInstance model = DiagramText.read(leave(LONGER_DRAIN, AS_SHIPPED));

        SequenceFlow last = model.getModelElementById("Flow_CloseVolumes_HandOverMaster");
        BpmnShape end = (BpmnShape) last.getTarget().getDiagramElement();

        assertThat(last.getTarget().getId()).isEqualTo("End_ReadyToLeave");
        assertThat(last.getTarget().getIncoming()).containsExactly(last);
        assertThat(last.getDiagramElement().getWaypoints())
                .last()
                .satisfies(point ->
                        assertThat(point.getX()).isEqualTo(end.getBounds().getX()));
        assertThat(model.getModelElementsByType(BpmnShape.class)).allMatch(shape -> shape.getBpmnElement() != null);
        assertThat(model.getModelElementsByType(BpmnEdge.class)).allMatch(line -> line.getBpmnElement() != null);
    }

    @Test
    void aLeaveThatAnotherProgramHasSavedCallsThePhaseToo() {
        UnaryOperator<String> saved = xml -> xml.replace("bpmn:", "bpmn2:")
                .replace("xmlns:bpmn=", "xmlns:bpmn2=")
                .replace("name=\"partOf\" value=\"prepare-leave\"", "value='prepare-leave' name='partOf'")
                .replace("\n", "\r\n");

        assertThat(calls(leave(LONGER_DRAIN, saved)))
                .containsOnlyOnce("prepare-leave")
                .doesNotContain("halt-applications");
    }

    @Test
    void theAnnotationOfAPartLosesOnlyItsLine() {
        UnaryOperator<String> annotated = replacing("</bpmn:process>", """
                <bpmn:textAnnotation id="Note"><bpmn:text>Ask the DBA first</bpmn:text></bpmn:textAnnotation>
                <bpmn:association id="Line" sourceRef="Call_HaltApplications" targetRef="Note" />
                </bpmn:process>""");

        String leave = leave(LONGER_DRAIN, annotated);

        assertThat(calls(leave)).containsOnlyOnce("prepare-leave");
        assertThat(leave).contains("Ask the DBA first").doesNotContain("\"Line\"");
    }

    @Test
    void partsFromWhichAnEditorHasBranchedOffRunAsDrawn() {
        UnaryOperator<String> branched =
                replacing("attachedToRef=\"Task_RenewOldPlan\"", "attachedToRef=\"Call_HaltApplications\"");

        assertThat(leave(LONGER_DRAIN, branched)).isEqualTo(branched.apply(SHIPPED.get(LEAVE)));
    }

    @Test
    void anUnreadablePhaseIsNotPassedOver() {
        assertThat(calls(leave(replacing("</bpmn:process>", ""), AS_SHIPPED))).containsOnlyOnce("prepare-leave");
    }
}
