package io.quiesce.runbooks.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.yaml.InventoryFile;
import io.quiesce.run.step.StepCatalogue;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.RunbookRules;
import io.quiesce.runbooks.rules.model.RunbookStartVariables;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.Violation;
import io.quiesce.support.Stacks;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.Bpmn;
import org.camunda.bpm.model.bpmn.BpmnModelInstance;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOutputParameter;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** The shipped runbooks with all their files, and helpers that break them. */
public final class Shipped {

    static final Map<String, String> DIAGRAMS = WholeRunbook.DIAGRAMS;
    static final Map<String, String> FORMS = WholeRunbook.FORMS;
    static final Map<String, String> SCRIPTS = WholeRunbook.SCRIPTS;

    public static final List<Runbook> RUNBOOKS = Runbook.among(DIAGRAMS, FORMS, SCRIPTS);

    private static final RunbookRules RULES = new RunbookRules(
            StepCatalogue.scan("io.quiesce.**.steps"),
            InventoryFile.read(Path.of("src/test/resources/engine/inventory.yml"), Stacks.KNOWN),
            Shipped::starts);

    private Shipped() {}

    private static Map<String, RunbookStartVariables> starts() {
        RunbookStartVariables ofCluster = new RunbookStartVariables(
                Set.of("cluster", "reason"),
                Set.of("planOnly", "notBefore", "drainLimit", "leaveOut", "powerOffBackend"));
        RunbookStartVariables ofNode = new RunbookStartVariables(
                Set.of("cluster", "reason", "node"),
                Set.of("planOnly", "notBefore", "drainLimit", "serviceGroups", "movedGroups", "vms"));
        RunbookStartVariables ofAnyStack = new RunbookStartVariables(
                Set.of("cluster", "reason"), Set.of("planOnly", "notBefore", "drainLimit", "leaveOut", "node"));
        Set<String> forOneNode = Set.of(
                "open-vstorage-stop-server",
                "open-vstorage-reboot-node",
                "vxvm-clean-leave",
                "vxvm-stop-node",
                "vxvm-reboot-node",
                "vxvm-rejoin");
        return RUNBOOKS.stream().map(Runbook::id).collect(Collectors.toMap(id -> id, id -> {
            if (id.matches("(ceph|hosts)-.*")) {
                return ofAnyStack;
            }
            if (id.equals("vxvm-rolling-reboot")) {
                return new RunbookStartVariables(
                        Set.of("cluster", "reason"),
                        Set.of("planOnly", "notBefore", "drainLimit", "serviceGroups", "movedGroups"));
            }
            return forOneNode.contains(id) ? ofNode : ofCluster;
        }));
    }

    public static Map<String, String> runbook(String id) {
        return of(id, RUNBOOKS);
    }

    private static Map<String, String> of(String id, List<Runbook> runbooks) {
        return runbooks.stream()
                .filter(runbook -> runbook.id().equals(id))
                .findFirst()
                .orElseThrow()
                .resources();
    }

    /** Returns the breaches of the product's rules in a deployment. */
    public static List<Violation> broken(Map<String, String> resources) {
        return broken(submission(resources));
    }

    public static Submission submission(Map<String, String> resources) {
        Map<String, FileText> files = new TreeMap<>();
        resources.forEach((name, text) -> files.put(name, FileText.of(text)));
        return new Submission(files, Optional.empty());
    }

    public static List<Violation> broken(Submission submission) {
        return RULES.violations(submission);
    }

    /** Replaces a text that must occur exactly once in the file. */
    public static Map<String, String> swapped(Map<String, String> resources, String file, String old, String other) {
        return edited(resources, file, text -> {
            assertThat(text.split(Pattern.quote(old), -1)).as(old).hasSize(2);
            return text.replace(old, other);
        });
    }

    /** A diagram changed as the Modeler would, by its elements. */
    public static Map<String, String> redrawn(
            Map<String, String> resources, String file, Consumer<BpmnModelInstance> change) {
        return edited(resources, file, text -> {
            BpmnModelInstance diagram =
                    Bpmn.readModelFromStream(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
            change.accept(diagram);
            return Bpmn.convertToString(diagram);
        });
    }

    /** A diagram without one of its elements and the flows from and to it. */
    public static Map<String, String> erased(Map<String, String> resources, String file, String id) {
        return edited(resources, file, text -> {
            String left = text;
            Set<String> gone = new LinkedHashSet<>(Set.of(id));
            Matcher flow = Pattern.compile("<bpmn:sequenceFlow id=\"(\\w+)\"[^>]* (sourceRef|targetRef)=\"" + id + "\"")
                    .matcher(text);
            while (flow.find()) {
                gone.add(flow.group(1));
            }
            for (String one : gone) {
                left = left.replaceAll("(?s)<(bpmn:\\w+) id=\"" + one + "\"([^>]*/>|[^>]*>.*?</\\1>)", "")
                        .replaceAll("<bpmn:(incoming|outgoing)>" + one + "</bpmn:\\1>", "")
                        .replaceAll(
                                "(?s)<(bpmndi:BPMN\\w+) id=\"\\w+\" bpmnElement=\"" + one + "\"[^>]*>.*?</\\1>", "");
            }
            return left;
        });
    }

    public static Map<String, String> without(Map<String, String> resources, String file) {
        assertThat(resources).containsKey(file);
        Map<String, String> left = new TreeMap<>(resources);
        left.remove(file);
        return left;
    }

    public static Map<String, String> edited(Map<String, String> resources, String file, UnaryOperator<String> change) {
        assertThat(resources).containsKey(file);
        Map<String, String> edited = new TreeMap<>(resources);
        String before = String.valueOf(edited.get(file));
        String after = change.apply(before);
        assertThat(after).isNotEqualTo(before);
        edited.put(file, after);
        return edited;
    }

    /** The id of the element that an extension belongs to. */
    public static String owner(ModelElementInstance extension) {
        ModelElementInstance element = extension;
        while (!(element instanceof FlowElement flowElement)) {
            element = element.getParentElement();
        }
        return flowElement.getId();
    }

    public static CamundaOutputParameter output(BpmnModelInstance diagram, String element, String name) {
        return diagram.getModelElementsByType(CamundaOutputParameter.class).stream()
                .filter(output -> output.getCamundaName().equals(name))
                .filter(output -> owner(output).equals(element))
                .findFirst()
                .orElseThrow();
    }

    public static CamundaOut outcome(BpmnModelInstance diagram, String call) {
        return diagram.getModelElementsByType(CamundaOut.class).stream()
                .filter(out -> out.getCamundaSource().equals("outcome"))
                .filter(out -> owner(out).equals(call))
                .findFirst()
                .orElseThrow();
    }
}
