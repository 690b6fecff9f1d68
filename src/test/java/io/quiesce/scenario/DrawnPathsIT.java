package io.quiesce.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quiesce.scenario.browser.RealBrowser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.bpmndi.BpmnShape;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.openqa.selenium.JavascriptExecutor;

/**
 * Reads the record of every run that a scenario finished, and compares its path with the activities that the engine
 * completed normally. A record with a flow that no earlier one took is also opened in a browser, which must draw that path.
 */
@Tag("matrix")
class DrawnPathsIT {

    static final Path RECORDS = Path.of("target/records");

    /** Reads the recorded sequence flows by process instance. */
    private static final String WRITTEN =
            """
            const written = {};
            JSON.parse(document.getElementById('record').textContent).path.forEach(({ instance, flow }) => {
              (written[instance] ??= new Set()).add(flow);
            });
            return Object.fromEntries(Object.entries(written).map(([instance, flows]) => [instance, [...flows]]));
            """;

    /** Opens the diagram of each process instance of the run, one after the other, and reads which flows are drawn as taken. */
    private static final String DRAWN =
            """
            const done = arguments[0];
            const soon = () => new Promise(resolve => setTimeout(resolve, 20));
            const until = async (what) => {
              for (let tries = 0; !what(); tries++) {
                if (tries > 500) throw new Error('it is not drawn: ' + what);
                await soon();
              }
            };
            (async () => {
              const drawn = {};
              await until(() => document.querySelector('.q-tabs button'));
              for (const tab of document.querySelectorAll('.q-tabs button')) {
                tab.click();
                await until(() => document.querySelector('.q-canvas').dataset.instance === tab.dataset.instance);
                drawn[tab.dataset.instance] = [...document.querySelectorAll('.q-canvas .djs-connection.q-taken')]
                  .map(flow => flow.dataset.elementId);
              }
              return drawn;
            })().then(done, failure => done(String(failure)));
            """;

    private final ObjectMapper json = new ObjectMapper();
    private final Map<String, BpmnModelInstance> models = new HashMap<>();

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @Test
    void everyScenarioIsDrawnAsItWas() throws IOException {
        Set<String> drawnFlows = new TreeSet<>();
        List<Path> records = records();
        for (Path file : records) {
            JsonNode record = json.readTree(embeddedJson(file));
            assertThat(unexplained(record)).as(file.toString()).isEmpty();
            if (hasLayout(record) && drawnFlows.addAll(flows(record))) {
                browser.driver().get(file.toUri().toString());
                JavascriptExecutor script = browser.driver();
                assertThat(flowsByInstance(script.executeAsyncScript(DRAWN)))
                        .as(file.toString())
                        .isEqualTo(flowsByInstance(script.executeScript(WRITTEN)));
            }
        }

        assertThat(records).hasSizeGreaterThan(20);
        assertThat(drawnFlows)
                .as("sequence flows in any of %d records".formatted(records.size()))
                .hasSizeGreaterThan(200);
    }

    /** Returns the flows that the run took, each with its process. */
    private static Set<String> flows(JsonNode record) {
        Map<String, String> processes = new HashMap<>();
        record.at("/run/instances")
                .forEach(instance -> processes.put(
                        instance.path("id").asText(),
                        instance.at("/runbook/key").asText()));
        Set<String> flows = new TreeSet<>();
        record.path("path")
                .forEach(step -> flows.add(processes.get(step.path("instance").asText()) + " "
                        + step.path("flow").asText()));
        return flows;
    }

    /** Returns the normally completed elements that have incoming flows, none of which was recorded as taken. */
    private List<String> unexplained(JsonNode record) {
        List<String> unexplained = new ArrayList<>();
        for (JsonNode instance : record.at("/run/instances")) {
            Set<String> taken = new TreeSet<>();
            record.path("path").forEach(step -> {
                if (step.path("instance").equals(instance.path("id"))) {
                    taken.add(step.path("flow").asText());
                }
            });
            String diagram = record.path("diagrams")
                    .path(instance.at("/runbook/id").asText())
                    .asText();
            BpmnModelInstance model = model(diagram);
            for (JsonNode finished : instance.path("finished")) {
                FlowNode node = model.getModelElementById(finished.asText());
                if (!node.getIncoming().isEmpty()
                        && node.getIncoming().stream().noneMatch(flow -> taken.contains(flow.getId()))) {
                    unexplained.add(instance.at("/runbook/key").asText() + " " + node.getId());
                }
            }
        }
        return unexplained;
    }

    /** Tests insert steps into diagrams without giving them a shape, and the flows of those cannot be drawn. */
    private boolean hasLayout(JsonNode record) {
        for (JsonNode diagram : record.path("diagrams")) {
            BpmnModelInstance model = model(diagram.asText());
            Set<String> shaped = new TreeSet<>();
            model.getModelElementsByType(BpmnShape.class)
                    .forEach(shape -> shaped.add(shape.getAttributeValue("bpmnElement")));
            if (!model.getModelElementsByType(FlowNode.class).stream()
                    .map(FlowNode::getId)
                    .allMatch(shaped::contains)) {
                return false;
            }
        }
        return true;
    }

    private BpmnModelInstance model(String diagram) {
        return models.computeIfAbsent(
                diagram,
                xml -> Bpmn.readModelFromStream(new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8))));
    }

    private static String embeddedJson(Path record) throws IOException {
        String tag = "<script type=\"application/json\" id=\"record\">";
        String page = Files.readString(record);
        int start = page.indexOf(tag);
        assertThat(start).as(record.toString()).isPositive();
        return page.substring(start + tag.length(), page.indexOf("</script>", start));
    }

    private static Map<String, Set<String>> flowsByInstance(Object answer) {
        Map<String, Set<String>> sets = new TreeMap<>();
        assertThat(answer).as(String.valueOf(answer)).isInstanceOf(Map.class);
        ((Map<?, ?>) answer).forEach((instance, flows) -> {
            Set<String> names = new TreeSet<>();
            ((List<?>) flows).forEach(flow -> names.add(flow.toString()));
            sets.put(instance.toString(), names);
        });
        return sets;
    }

    private static List<Path> records() throws IOException {
        try (Stream<Path> files = Files.list(RECORDS)) {
            return files.sorted().toList();
        }
    }
}
