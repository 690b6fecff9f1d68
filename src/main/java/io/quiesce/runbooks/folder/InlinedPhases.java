package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.files.DiagramText;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.drawn.DiagramDifference;
import io.quiesce.runbooks.rules.model.Diagram;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Association;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.bpmndi.BpmnEdge;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.di.Waypoint;
import org.camunda.bpm.model.xml.ModelInstance;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/**
 * Makes a user's edit of a phase take effect in the diagrams that inline that phase. Such a diagram contains the
 * phase's calls directly, each marked with the property {@code partOf}. If the user has changed what the phase does,
 * these calls are replaced by one call of the phase. Pure.
 */
final class InlinedPhases {

    static final String PART_OF = "partOf";
    private static final String CAMUNDA = "http://camunda.org/schema/1.0/bpmn";

    private InlinedPhases() {}

    /** @param diagrams the XML of each diagram, by file name */
    static Map<String, String> callEditedPhases(Map<String, String> diagrams) {
        Map<String, String> edited = new TreeMap<>(diagrams);
        edited.replaceAll((file, xml) -> Outline.of(xml).stream()
                .flatMap(outline -> outline.shownPhases().stream())
                .filter(phase -> isEdited(phase, diagrams))
                .reduce(xml, InlinedPhases::replaceWithCall));
        return edited;
    }

    /**
     * Whether the user has changed what the phase does. An unreadable phase counts too, so that its callers are refused
     * instead of running without the user's steps.
     */
    private static boolean isEdited(String phase, Map<String, String> diagrams) {
        String shippedFile = phase + ".bpmn";
        String shipped = RunbookFiles.diagramsInJar().texts().getOrDefault(shippedFile, "");
        return diagrams.entrySet().stream()
                .filter(file ->
                        file.getValue().contains(phase) && !file.getValue().equals(shipped))
                .anyMatch(file -> DiagramText.process(file.getValue())
                        .map(process -> phase.equals(process.getId())
                                && !DiagramDifference.doTheSame(phase, shipped, file.getValue()))
                        .orElse(file.getKey().equals(shippedFile)));
    }

    /**
     * Redirects the inlined call with the most input mappings to the phase, and removes the others. Leaves the diagram
     * unchanged if an editor has added a branch or a boundary event to one of those others.
     */
    private static String replaceWithCall(String xml, String phase) {
        ModelInstance model = DiagramText.read(xml).clone();
        List<CallActivity> parts = all(model, CallActivity.class)
                .filter(call -> ExtensionProperty.findNonBlank(call, PART_OF).equals(Optional.of(phase)))
                .toList();
        CallActivity kept = Collections.max(
                parts,
                Comparator.comparing(
                        call -> Diagram.extensions(call, CamundaIn.class).count()));
        List<CallActivity> others =
                parts.stream().filter(call -> !call.equals(kept)).toList();
        if (others.stream().anyMatch(InlinedPhases::branches)) {
            return xml;
        }
        others.forEach(InlinedPhases::bypass);
        kept.setName("Run " + phase);
        kept.setCalledElement(phase);
        Stream.of("modelerTemplate", "modelerTemplateVersion", "modelerTemplateIcon")
                .forEach(attribute -> kept.removeAttributeNs(CAMUNDA, attribute));
        return DiagramText.write(model);
    }

    private static boolean branches(CallActivity call) {
        return flowsFrom(call).size() != 1
                || all(call.getModelInstance(), BoundaryEvent.class)
                        .anyMatch(event -> call.equals(event.getAttachedTo()));
    }

    /** Removes a call, and lengthens the flows that led to it. */
    private static void bypass(CallActivity call) {
        ModelInstance model = call.getModelInstance();
        SequenceFlow out = flowsFrom(call).get(0);
        all(model, SequenceFlow.class).filter(in -> call.equals(in.getTarget())).forEach(in -> {
            in.setTarget(out.getTarget());
            out.getTarget().getIncoming().add(in);
            lengthen(in.getDiagramElement(), out.getDiagramElement());
        });
        remove(out);
        remove(call);
    }

    private static List<SequenceFlow> flowsFrom(CallActivity call) {
        return all(call.getModelInstance(), SequenceFlow.class)
                .filter(flow -> call.equals(flow.getSource()))
                .toList();
    }

    private static void lengthen(@Nullable BpmnEdge line, @Nullable BpmnEdge continuation) {
        if (line != null && continuation != null) {
            for (Waypoint point : continuation.getWaypoints()) {
                Waypoint copy = line.getModelInstance().newInstance(Waypoint.class);
                copy.setX(point.getX());
                copy.setY(point.getY());
                line.getWaypoints().add(copy);
            }
        }
    }

    /** Removes an element with its shape, and with the lines that tie annotations to it. */
    private static void remove(BaseElement element) {
        all(element.getModelInstance(), Association.class)
                .filter(line -> element.equals(line.getSource()) || element.equals(line.getTarget()))
                .forEach(InlinedPhases::remove);
        Stream.<ModelElementInstance>concat(Stream.ofNullable(element.getDiagramElement()), Stream.of(element))
                .forEach(each -> each.getParentElement().removeChildElement(each));
    }

    private static <T extends ModelElementInstance> Stream<T> all(ModelInstance model, Class<T> type) {
        return model.getModelElementsByType(type).stream();
    }
}
