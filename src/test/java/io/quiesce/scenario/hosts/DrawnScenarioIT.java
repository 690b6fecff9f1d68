package io.quiesce.scenario.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.scenario.Desk;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.steps.templates.ChosenTemplate;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.junit.jupiter.api.AfterEach;

/** The base of scenarios that draw steps into a copy of a runbook for plain hosts, and deploy it as an editor. */
public abstract class DrawnScenarioIT extends ScenarioIT {

    private static final Path DRAWN = Path.of("target/editing");
    private static final ObjectMapper JSON = new ObjectMapper();
    public static final Map<String, Object> START = Map.of("cluster", "hosts-lab", "reason", "new disks");

    private final List<String> deployments = new ArrayList<>();

    @Override
    public String cluster() {
        return "hosts-lab";
    }

    @AfterEach
    void takeBack() {
        deployments.forEach(id -> new Desk(port, "admin")
                .delete("/engine-rest/deployment/" + id + "?cascade=true&skipCustomListeners=true"));
    }

    /** The copy with its steps, as the Modeler writes it. */
    public static BpmnModelInstance drawn(
            String original,
            Map<String, String> copy,
            String behind,
            List<List<String>> steps,
            List<List<String>> fields) {
        BpmnModelInstance diagram =
                Bpmn.readModelFromFile(Path.of("processes", original + ".bpmn").toFile());
        diagram.<Process>getModelElementById(original).setName(copy.get("Name"));
        diagram.getModelElementById(original).setAttributeValue("id", copy.get("ID"));
        return insert(diagram, behind, steps, fields);
    }

    /** Draws the steps on the flow that leaves an element. An id that begins with {@code Task} makes a service task. */
    public static BpmnModelInstance insert(
            BpmnModelInstance diagram, String behind, List<List<String>> steps, List<List<String>> fields) {
        FlowNode before = diagram.getModelElementById(behind);
        for (List<String> step : steps) {
            FlowNode call = step.get(0).startsWith("Task")
                    ? diagram.newInstance(ServiceTask.class)
                    : diagram.newInstance(CallActivity.class);
            call.setId(step.get(0));
            call.setName(step.get(1));
            before.getParentElement().addChildElement(call);
            SequenceFlow flow = before.getOutgoing().iterator().next();
            FlowNode next = flow.getTarget();
            next.getIncoming().remove(flow);
            flow.setTarget(call);
            call.getIncoming().add(flow);
            connect(call, next);
            ChosenTemplate.choose(step.get(2), call, fieldsOf(step.get(0), fields));
            before = call;
        }
        return diagram;
    }

    public static Map<String, String> fieldsOf(String step, List<List<String>> fields) {
        Map<String, String> typed = new TreeMap<>();
        fields.stream().filter(row -> row.get(0).equals(step)).forEach(row -> typed.put(row.get(1), row.get(2)));
        return typed;
    }

    private static void connect(FlowNode from, FlowNode to) {
        SequenceFlow flow = from.getModelInstance().newInstance(SequenceFlow.class);
        flow.setId("Flow_" + from.getId() + "_" + to.getId());
        from.getParentElement().addChildElement(flow);
        flow.setSource(from);
        flow.setTarget(to);
        from.getOutgoing().add(flow);
        to.getIncoming().add(flow);
    }

    /** Deploys the files that the watched folder would, and returns the engine's response. */
    public JsonNode deployed(String id, BpmnModelInstance diagram, int status) throws IOException {
        return deployed(id, diagram, Map.of(), status);
    }

    /** @param scripts the texts by their names; the upload drops the folders, as the Modeler does */
    public JsonNode deployed(String id, BpmnModelInstance diagram, Map<String, String> scripts, int status)
            throws IOException {
        // keeps a copy, which can be tried on real hosts through a watched folder
        Files.createDirectories(DRAWN);
        Files.writeString(DRAWN.resolve(id + ".bpmn"), Bpmn.convertToString(diagram));
        Map<String, String> files = new TreeMap<>(WholeRunbook.of(id, Bpmn.convertToString(diagram)));
        for (Map.Entry<String, String> script : scripts.entrySet()) {
            Path copy = DRAWN.resolve(script.getKey());
            Files.createDirectories(copy.getParent());
            Files.writeString(copy, script.getValue());
            files.put(copy.getFileName().toString(), script.getValue());
        }
        StringBuilder body = new StringBuilder();
        part(body, "name=\"deployment-name\"", id);
        part(body, "name=\"deployment-source\"", "Camunda Modeler");
        part(body, "name=\"enable-duplicate-filtering\"", "true");
        files.forEach((name, text) -> part(body, "name=\"%1$s\"; filename=\"%1$s\"".formatted(name), text));
        HttpRequest request = HttpRequest.newBuilder(
                        URI.create("http://localhost:" + port + "/engine-rest/deployment/create"))
                .header(
                        "Authorization",
                        "Basic " + Base64.getEncoder().encodeToString("editor:lab".getBytes(StandardCharsets.UTF_8)))
                .header("Content-Type", "multipart/form-data; boundary=frontier")
                .POST(BodyPublishers.ofString(body + "--frontier--\r\n"))
                .build();
        try {
            HttpResponse<String> answer = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
            assertThat(answer.statusCode()).as(answer.body()).isEqualTo(status);
            JsonNode said = JSON.readTree(answer.body());
            if (said.has("id")) {
                deployments.add(said.path("id").asText());
            }
            return said;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new AssertionError(interrupted);
        }
    }

    private static void part(StringBuilder body, String disposition, String content) {
        body.append("--frontier\r\nContent-Disposition: form-data; %s\r\n\r\n%s\r\n".formatted(disposition, content));
    }
}
