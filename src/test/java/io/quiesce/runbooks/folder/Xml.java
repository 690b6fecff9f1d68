package io.quiesce.runbooks.folder;

import io.quiesce.runbooks.EngineRest;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes diagrams as text, for shapes and sizes that nobody would draw by hand. */
public final class Xml {

    public static final String RUNBOOK = "hosts-shutdown-test";
    public static final String FILE = "runbook.bpmn";

    /** An event sub-process that ends the run at any error. */
    public static final String CATCH_ALL = handler("Failed", "<errorEventDefinition/>");

    private Xml() {}

    public static String file(String content) {
        return """
                <definitions xmlns="http://www.omg.org/spec/BPMN/20100524/MODEL"
                  xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xmlns:camunda="http://camunda.org/schema/1.0/bpmn"
                  id="Definitions" targetNamespace="http://example.org/runbooks">%s</definitions>""".formatted(content);
    }

    public static String process(String id, String attributes, String body) {
        return "<process id='%s' isExecutable='true' camunda:historyTimeToLive='P1D' %s>%s</process>"
                .formatted(id, attributes, body);
    }

    public static String phase(String id, String body) {
        return file(process(id, "camunda:isStartableInTasklist='false'", body));
    }

    /** Returns a runbook and its start form. The body begins after {@code Lease} and leads to {@code End}. */
    public static Map<String, String> runbook(String body) {
        String start = "<startEvent id='Start' camunda:formRef='start' camunda:formRefBinding='deployment'/>"
                + "<serviceTask id='Lease' camunda:delegateExpression='${takeLease}'/><endEvent id='End'/>";
        return new TreeMap<>(Map.of(
                FILE, file(process(RUNBOOK, "", start + flows("Start", "Lease") + body)), "start.form", startForm("")));
    }

    /** @param more further components, each after a comma, with single quotes */
    public static String startForm(String more) {
        return form("start", "{'type': 'select', 'key': 'cluster'}, {'type': 'select', 'key': 'reason'}" + more);
    }

    public static String form(String id, String components) {
        return "{'id': '%s', 'components': [%s]}".formatted(id, components).replace('\'', '"');
    }

    /** Connects the elements in a row. */
    public static String flows(String... ids) {
        return repeat(
                ids.length - 1,
                i -> "<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'/>".formatted(ids[i], ids[i + 1]));
    }

    public static String flowIf(String from, String to, String condition) {
        return ("<sequenceFlow id='%1$s-%2$s' sourceRef='%1$s' targetRef='%2$s'>"
                        + "<conditionExpression xsi:type='tFormalExpression'>%3$s</conditionExpression></sequenceFlow>")
                .formatted(from, to, condition);
    }

    /** Returns the elements {@code T0}, {@code T1} and so on, in a row from {@code Lease} to {@code End}. */
    public static String row(int count, IntFunction<String> element) {
        return repeat(count, i -> flows(i == 0 ? "Lease" : "T" + (i - 1), "T" + i) + element.apply(i))
                + flows("T" + (count - 1), "End");
    }

    public static String repeat(int count, IntFunction<String> text) {
        return IntStream.range(0, count).mapToObj(text).collect(Collectors.joining());
    }

    /** The inputs alternate between name and value. */
    public static String step(String id, String bean, String... inputs) {
        return "<serviceTask id='%s' camunda:asyncBefore='true' camunda:delegateExpression='${%s}'>%s</serviceTask>"
                .formatted(id, bean, parameters("input", inputs));
    }

    /** @param kind input or output */
    public static String parameters(String kind, String... namesAndValues) {
        String each = "<camunda:%1$sParameter name='%2$s'>%3$s</camunda:%1$sParameter>";
        return "<extensionElements><camunda:inputOutput>%s</camunda:inputOutput></extensionElements>"
                .formatted(repeat(
                        namesAndValues.length / 2,
                        i -> each.formatted(kind, namesAndValues[2 * i], namesAndValues[2 * i + 1])));
    }

    public static String call(String id, String process, String mappings) {
        return ("<callActivity id='%s' calledElement='%s' camunda:calledElementBinding='deployment'>"
                        + "<extensionElements>%s</extensionElements></callActivity>")
                .formatted(id, process, mappings);
    }

    public static String in(String target, String text) {
        return "<camunda:in target='%s' sourceExpression=\"%s\"/>".formatted(target, text);
    }

    /** Returns a sub-process whose body leads from {@code ID_Start} to {@code ID_End}. */
    public static String box(String id, String body) {
        return "<subProcess id='%1$s'><startEvent id='%1$s_Start'/><endEvent id='%1$s_End'/>%2$s</subProcess>"
                .formatted(id, body);
    }

    public static String handler(String id, String eventDefinition) {
        return ("<subProcess id='%1$s' triggeredByEvent='true'><startEvent id='%1$s_Start'>%2$s</startEvent>"
                        + "<endEvent id='%1$s_End'/>%3$s</subProcess>")
                .formatted(id, eventDefinition, flows(id + "_Start", id + "_End"));
    }

    /** Adds the shipped phases and forms that the runbook uses. */
    public static Map<String, String> withShipped(Map<String, String> files) {
        Map<String, String> diagrams = new TreeMap<>();
        Map<String, String> forms = new TreeMap<>();
        files.forEach((name, text) -> (name.endsWith(".form") ? forms : diagrams).put(name, text));
        return EngineRest.byFileName(WholeRunbook.of(RUNBOOK, diagrams, forms, Map.of()));
    }
}
