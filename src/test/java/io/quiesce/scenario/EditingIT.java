package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.ChosenTemplate;
import io.quiesce.runbooks.WholeRunbook;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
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
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Follows {@code docs/editing.md}. The edits, field values and expected answers are read from that page. */
class EditingIT extends ScenarioIT {

    private static final Path DRAWN = Path.of("target/editing");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, Object> START = Map.of("cluster", "hosts-lab", "reason", "new disks");

    private final Story story = Story.read();
    private final List<String> deployments = new ArrayList<>();

    @Override
    String cluster() {
        return "hosts-lab";
    }

    @AfterEach
    void takeBack() {
        deployments.forEach(id -> new Desk(port, "admin")
                .delete("/engine-rest/deployment/" + id + "?cascade=true&skipCustomListeners=true"));
    }

    @Test
    void aDatabaseGoesDownInOrderAndComesBackByCopiedRunbooks() throws IOException {
        Map<String, String> copy = story.table("2.", "property");
        List<List<String>> steps = story.rows("3.", "ID");
        List<List<String>> fields = new ArrayList<>(story.rows("3.", "step"));
        BpmnModelInstance drawn = drawn("hosts-shutdown", copy, "Call_Applications", steps, fields);
        assertThat(deployed(copy.get("ID"), drawn, 400).path("message").asText())
                .contains(story.answer());

        fields.addAll(story.rows("4.", "step"));
        deployed(copy.get("ID"), drawn("hosts-shutdown", copy, "Call_Applications", steps, fields), 200);
        Run down = start(copy.get("ID"), START);
        down.approve();

        assertThat(down.end()).as(String.join("\n", notes(down))).isEqualTo("End_HostsAreOff");
        assertThat(hosts.off()).containsExactly("db-1", "db-2");
        assertThat(hosts.effects("service stopped").stream()
                        .map(effect -> effect.node() + " " + effect.object())
                        .toList())
                .containsSubsequence("db-1 ledger", "db-2 postgresql@15-main", "db-1 postgresql@15-main");
        assertRecord(down, copy, steps, fields);

        copy = story.table("6.", "property");
        steps = story.rows("6.", "ID");
        fields = story.rows("6.", "step");
        deployed(copy.get("ID"), drawn("hosts-restart", copy, "Call_Hosts", steps, fields), 200);
        Run up = start(copy.get("ID"), START);
        up.approve();

        assertThat(up.end()).as(String.join("\n", notes(up))).isEqualTo("End_HostsAreBack");
        assertThat(hosts.off()).isEmpty();
        assertRecord(up, copy, steps, fields);
    }

    /** The page of the run shows each drawn step by its name, with its command. */
    private void assertRecord(Run run, Map<String, String> copy, List<List<String>> steps, List<List<String>> fields) {
        JsonNode live = new Desk(port, "auditor")
                .get("/runs/" + run.id() + "/live?commands=200")
                .body();
        assertThat(live.at("/run/runbook/name").asText()).isEqualTo(copy.get("Name"));
        for (List<String> step : steps) {
            assertThat(live.at("/instances/0/finished").toString()).contains(step.get(0));
            assertThat(live.path("commands").findValuesAsText("line"))
                    .contains(fieldsOf(step.get(0), fields).get("Command"));
        }
    }

    /** The copy with its steps, as the Modeler writes it. */
    private static BpmnModelInstance drawn(
            String original,
            Map<String, String> copy,
            String behind,
            List<List<String>> steps,
            List<List<String>> fields) {
        BpmnModelInstance diagram =
                Bpmn.readModelFromFile(Path.of("processes", original + ".bpmn").toFile());
        diagram.<Process>getModelElementById(original).setName(copy.get("Name"));
        diagram.getModelElementById(original).setAttributeValue("id", copy.get("ID"));
        FlowNode before = diagram.getModelElementById(behind);
        for (List<String> step : steps) {
            CallActivity call = diagram.newInstance(CallActivity.class);
            call.setId(step.get(0));
            call.setName(step.get(1));
            before.getParentElement().addChildElement(call);
            SequenceFlow flow = before.getOutgoing().iterator().next();
            FlowNode next = flow.getTarget();
            next.getIncoming().remove(flow);
            flow.setTarget(call);
            call.getIncoming().add(flow);
            connect(call, next);
            ChosenTemplate.choose(file(step.get(2)), call, fieldsOf(step.get(0), fields));
            before = call;
        }
        return diagram;
    }

    private static Map<String, String> fieldsOf(String step, List<List<String>> fields) {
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

    /** The file of the template that the Modeler lists under this name. */
    private static String file(String template) {
        for (File file : Objects.requireNonNull(new File(".camunda/element-templates").listFiles())) {
            try {
                if (JSON.readTree(file).path("name").asText().equals(template)) {
                    return file.getName().replace(".json", "");
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        throw new AssertionError("no template is called " + template);
    }

    /** Deploys the files that the watched folder would, and returns the engine's response. */
    private JsonNode deployed(String id, BpmnModelInstance diagram, int status) throws IOException {
        // keeps a copy, which can be tried on real hosts through a watched folder
        Files.createDirectories(DRAWN);
        Files.writeString(DRAWN.resolve(id + ".bpmn"), Bpmn.convertToString(diagram));
        Map<String, String> files = WholeRunbook.of(id, Bpmn.convertToString(diagram));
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

    /** The page, by its sections. */
    private record Story(String text) {

        static Story read() {
            try {
                return new Story(Files.readString(Path.of("docs/editing.md")));
            } catch (IOException e) {
                throw new AssertionError(e);
            }
        }

        /** The first two columns of the tables of a section that begin with this head. */
        Map<String, String> table(String section, String head) {
            Map<String, String> table = new LinkedHashMap<>();
            rows(section, head).forEach(row -> table.put(row.get(0), row.get(1)));
            return table;
        }

        /** The rows of the table of a section that begins with this head. */
        List<List<String>> rows(String section, String head) {
            List<List<String>> rows = new ArrayList<>();
            Optional<String> headOfTable = Optional.empty();
            for (String line : section(section)) {
                List<String> cells = cells(line);
                if (cells.isEmpty()) {
                    headOfTable = Optional.empty();
                } else if (headOfTable.isEmpty()) {
                    headOfTable = Optional.of(cells.get(0));
                } else if (headOfTable.get().equals(head) && !cells.get(0).startsWith("---")) {
                    rows.add(cells);
                }
            }
            assertThat(rows).as("rows of section " + section).isNotEmpty();
            return rows;
        }

        /** Returns the engine's response as the page quotes it. */
        String answer() {
            Matcher answer = Pattern.compile("(?s)```text\n(.*?)\n```").matcher(text);
            assertThat(answer.find()).isTrue();
            return answer.group(1);
        }

        private List<String> section(String number) {
            String rest = text.substring(text.indexOf("\n## " + number) + 1);
            int next = rest.indexOf("\n## ");
            return (next < 0 ? rest : rest.substring(0, next)).lines().toList();
        }

        private static List<String> cells(String line) {
            return line.startsWith("|")
                    ? Arrays.stream(line.substring(1).split("(?<!\\\\)\\|"))
                            .map(cell -> cell.strip().replace("`", "").replace("\\|", "|"))
                            .toList()
                    : Stream.<String>empty().toList();
        }
    }
}
