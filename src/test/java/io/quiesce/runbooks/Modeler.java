package io.quiesce.runbooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quiesce.steps.templates.ChosenTemplate;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.bpmndi.BpmnEdge;
import org.camunda.bpm.model.bpmn.instance.di.DiagramElement;

/** What an editor does with Camunda Modeler. The request follows {@code deployDiagram} in its {@code CamundaAPI.js}. */
public record Modeler(int port, String person, String password) {

    private static final String BOUNDARY = "frontier";

    /** Returns the files of a download, by their paths within its folder. */
    public static Map<String, String> unzip(byte[] download) throws IOException {
        Map<String, String> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(download))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName().split("/", 2)[1], new String(zip.readAllBytes(), UTF_8));
            }
        }
        return files;
    }

    /** Draws a command for all nodes after an element, with the template <i>Run command, ask if it fails</i>. */
    public static String addCommand(String diagram, String after, String name, String command) {
        BpmnModelInstance model = read(diagram);
        FlowNode previous = model.getModelElementById(after);
        SequenceFlow onwards = previous.getOutgoing().iterator().next();
        previous.getOutgoing().remove(onwards);
        CallActivity call =
                previous.builder().callActivity("Call_Added").name(name).getElement();
        onwards.setSource(call);
        call.getOutgoing().add(onwards);
        ChosenTemplate.choose(
                "run-command", call, Map.of("Nodes", "all", "Command", command, "Does it change something?", "yes"));
        return Bpmn.convertToString(model);
    }

    /** Draws a gateway behind the added command, which leads to this end unless the command is done. */
    public static String endUnlessDone(String diagram, String end) {
        CallActivity call = read(diagram).getModelElementById("Call_Added");
        SequenceFlow onwards = call.getOutgoing().iterator().next();
        String next = onwards.getTarget().getId();
        BpmnModelInstance model = read(deleteArrow(diagram, onwards.getId()));
        ExclusiveGateway gateway = model.<CallActivity>getModelElementById("Call_Added")
                .builder()
                .exclusiveGateway("Gateway_Done")
                .getElement();
        gateway.builder().condition("yes", "${commandOutcome == 'done'}").connectTo(next);
        gateway.builder().sequenceFlowId("Flow_NotDone").connectTo(end);
        gateway.setDefault(model.getModelElementById("Flow_NotDone"));
        return Bpmn.convertToString(model);
    }

    public static String deleteArrow(String diagram, String id) {
        BpmnModelInstance model = read(diagram);
        SequenceFlow arrow = model.getModelElementById(id);
        BpmnEdge drawing = arrow.getDiagramElement();
        drawing.getParentElement().removeChildElement(drawing);
        arrow.getParentElement().removeChildElement(arrow);
        return Bpmn.convertToString(model);
    }

    /** Leads the arrow that enters a step to the element behind it, so that no arrow reaches the step. */
    public static String bypass(String diagram, String id) {
        BpmnModelInstance model = read(diagram);
        FlowNode step = model.getModelElementById(id);
        SequenceFlow arrow = step.getIncoming().iterator().next();
        FlowNode next = step.getOutgoing().iterator().next().getTarget();
        step.getIncoming().remove(arrow);
        arrow.setTarget(next);
        next.getIncoming().add(arrow);
        return Bpmn.convertToString(model);
    }

    /** Deletes a step, and joins the arrows around it. */
    public static String deleteStep(String diagram, String id) {
        FlowNode drawn = read(diagram).getModelElementById(id);
        String arrow = drawn.getOutgoing().iterator().next().getId();
        BpmnModelInstance model = read(deleteArrow(bypass(diagram, id), arrow));
        FlowNode step = model.getModelElementById(id);
        DiagramElement drawing = step.getDiagramElement();
        drawing.getParentElement().removeChildElement(drawing);
        step.getParentElement().removeChildElement(step);
        return Bpmn.convertToString(model);
    }

    private static BpmnModelInstance read(String diagram) {
        return Bpmn.readModelFromStream(new ByteArrayInputStream(diagram.getBytes(UTF_8)));
    }

    /** Presses the button Deploy. */
    public HttpResponse<String> deploy(String name, Map<String, String> files) {
        StringBuilder body = new StringBuilder()
                .append(part("name=\"deployment-name\"", name))
                .append(part("name=\"deployment-source\"", "Camunda Modeler"))
                .append(part("name=\"enable-duplicate-filtering\"", "true"));
        files.forEach((file, text) -> body.append(part(
                "name=\"%1$s\"; filename=\"%1$s\"\r\nContent-Type: %2$s"
                        .formatted(file, file.endsWith(".bpmn") ? "text/xml" : "application/octet-stream"),
                text)));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://127.0.0.1:" + port + "/engine-rest/deployment/create"))
                .header("Accept", "application/json")
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString((person + ":" + password).getBytes(UTF_8)))
                .header("Content-Type", "multipart/form-data; boundary=" + BOUNDARY)
                .POST(BodyPublishers.ofString(body + "--" + BOUNDARY + "--\r\n"))
                .build();
        return HttpClient.newHttpClient()
                .sendAsync(request, BodyHandlers.ofString())
                .join();
    }

    private static String part(String headers, String content) {
        return "--%s\r\nContent-Disposition: form-data; %s\r\n\r\n%s\r\n".formatted(BOUNDARY, headers, content);
    }
}
