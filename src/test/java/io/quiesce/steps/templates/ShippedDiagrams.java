package io.quiesce.steps.templates;

import static org.camunda.bpm.model.bpmn.impl.BpmnModelConstants.CAMUNDA_NS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.SubProcess;

/** The diagrams in {@code processes/}, read once. Callers must not change them. */
final class ShippedDiagrams {

    private static final Map<String, BpmnModelInstance> BY_FILE = read();

    private ShippedDiagrams() {}

    static BpmnModelInstance of(String process) {
        return BY_FILE.get(process + ".bpmn");
    }

    /** Returns every task and call. */
    static List<Activity> activities() {
        return BY_FILE.values().stream()
                .flatMap(diagram -> diagram.getModelElementsByType(Activity.class).stream())
                .filter(activity -> !(activity instanceof SubProcess))
                .toList();
    }

    /** Returns the first element to which the template is applied. */
    static Activity using(String template) {
        return activities().stream()
                .filter(activity -> template.equals(activity.getAttributeValueNs(CAMUNDA_NS, "modelerTemplate")))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no shipped diagram uses " + template));
    }

    static String documentation(BaseElement element) {
        return element.getDocumentations().iterator().next().getTextContent();
    }

    private static Map<String, BpmnModelInstance> read() {
        Map<String, BpmnModelInstance> diagrams = new TreeMap<>();
        try (Stream<Path> files = Files.list(Path.of("processes"))) {
            files.filter(file -> file.toString().endsWith(".bpmn"))
                    .forEach(
                            file -> diagrams.put(file.getFileName().toString(), Bpmn.readModelFromFile(file.toFile())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return diagrams;
    }
}
