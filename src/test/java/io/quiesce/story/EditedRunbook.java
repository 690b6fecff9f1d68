package io.quiesce.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.runbooks.EngineRest;
import io.quiesce.runbooks.folder.WholeRunbook;
import io.quiesce.runbooks.folder.Xml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An editor's copy of a shipped runbook, with an id of its own. */
public final class EditedRunbook {

    private final String id;
    private final Map<String, String> scripts = new HashMap<>();
    private final List<String> fields = new ArrayList<>();
    private String text;

    public EditedRunbook(String shipped) {
        this.id = shipped + "-edited";
        try {
            this.text = Files.readString(Path.of("processes", shipped + ".bpmn"))
                    .replace("\"%s\"".formatted(shipped), "\"%s\"".formatted(id))
                    .replaceAll("<bpmn:(incoming|outgoing)>.*", "")
                    .replaceFirst(" xmlns:bpmn=(\"[^\"]*\")", " xmlns=$1$0");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Inserts a step into the flow that leaves an element. The inputs alternate between name and value. */
    public EditedRunbook step(String after, String name, String bean, String... inputs) {
        return insert(after, name, Xml.step(name, bean, inputs));
    }

    /** Like {@link #step}, for the call of a phase. */
    public EditedRunbook call(String after, String name, String phase, String... inputs) {
        String mappings = "<camunda:in businessKey='#{execution.processBusinessKey}'/>"
                + "<camunda:in source='drainLimit' target='drainLimit'/>"
                + Xml.repeat(inputs.length / 2, i -> Xml.in(inputs[2 * i], inputs[2 * i + 1]));
        return insert(after, name, Xml.call(name, phase, mappings));
    }

    /** Inserts a call that makes a change on all nodes. */
    public EditedRunbook change(String after, String name, String command) {
        return call(after, name, "run-command", "nodes", "all", "command", command, "acts", "yes");
    }

    public EditedRunbook replace(String old, String replacement) {
        assertThat(text).contains(old);
        text = text.replace(old, replacement);
        return this;
    }

    public EditedRunbook script(String name, String content) {
        scripts.put(name, content);
        return this;
    }

    /** Adds a component, in JSON, to the start form. */
    public EditedRunbook field(String component) {
        fields.add(component + ",");
        return this;
    }

    private EditedRunbook insert(String after, String name, String element) {
        Matcher flow = Pattern.compile("(<(?:bpmn:)?sequenceFlow [^>]*sourceRef=.)%s(?=['\"])".formatted(after))
                .matcher(text);
        assertThat(flow.find()).as("a flow from " + after).isTrue();
        String named = element.replaceFirst(" id=", " name='%s' id=".formatted(name));
        text = text.substring(0, flow.start())
                + named
                + Xml.flows(after, name)
                + flow.group(1)
                + name
                + text.substring(flow.end());
        return this;
    }

    /** Deploys it under the deployment rules, and returns its id. */
    public String deploy(EngineRest engine) throws IOException {
        Map<String, String> files = new HashMap<>(EngineRest.byFileName(WholeRunbook.of(id, text)));
        files.putAll(scripts);
        files.replaceAll((name, content) -> name.endsWith("-start.form")
                ? content.replaceFirst("\"components\": \\[", "$0" + String.join("", fields))
                : content);
        HttpResponse<String> answer = engine.deploy(id, files);
        assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
        return id;
    }
}
