package io.quiesce.runbooks.rules.drawn;

import io.quiesce.record.transcript.decisions.Question;
import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.ReadFiles;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.w3c.dom.Element;
import org.w3c.dom.Node;

/**
 * How a process differs from an original of the same id, in what the engine does. Layout, labels, documentation
 * and what applying a template adds do not count. Each list has the names of elements.
 *
 * @param process the id of the process
 * @param rerouted the elements whose outgoing flows have other targets or conditions
 */
public record DiagramDifference(
        String process, List<String> added, List<String> changed, List<String> rerouted, List<String> removed) {

    private static final Set<String> IGNORED_CHILDREN = Set.of("incoming", "outgoing", "documentation");
    private static final Set<String> IGNORED_ATTRIBUTES =
            Set.of("id", "default", "modelerTemplate", "modelerTemplateVersion", "modelerTemplateIcon");

    /** The diagrams of earlier releases lack these properties, and the engine infers them. */
    private static final Set<String> DECLARATIONS = Set.of(Question.PROPERTY, "closedBy");

    /** Whether both texts hold this process, readable and without a difference. */
    public static boolean doTheSame(String process, String shipped, String edited) {
        return read(process, shipped)
                .flatMap(original -> read(process, edited)
                        .filter(copy -> between(original, copy).isEmpty()))
                .isPresent();
    }

    /** Compares a process in two texts. Returns empty if they do the same, or if one cannot be read. */
    public static Optional<DiagramDifference> between(String process, String original, String edited) {
        return read(process, original)
                .flatMap(before -> read(process, edited).flatMap(after -> between(before, after)));
    }

    /** Returns a line for each kind of change. */
    public Stream<String> sentences() {
        return Stream.of(
                        Map.entry("Removed from", removed),
                        Map.entry("Changed in", changed),
                        Map.entry("Added to", added),
                        Map.entry("Changed connections in", rerouted))
                .filter(part -> !part.getValue().isEmpty())
                .map(part -> "%s %s: %s".formatted(part.getKey(), process, String.join(", ", part.getValue())));
    }

    private static Optional<Diagram> read(String process, String xml) {
        Submission file = new Submission(Map.of(process + ".bpmn", FileText.of(xml)), Optional.empty());
        return Optional.ofNullable(
                new ReadFiles(file, WorkBudget.unlimited()).diagrams().get(process));
    }

    /** Returns empty if the two do the same. */
    static Optional<DiagramDifference> between(Diagram shipped, Diagram edited) {
        Map<String, FlowNode> originals = new LinkedHashMap<>();
        shipped.all(FlowNode.class).forEach(node -> originals.put(node.getId(), node));
        boolean declaresQuestions = edited.all(UserTask.class)
                .flatMap(task -> Diagram.extensions(task, CamundaProperties.class))
                .flatMap(properties -> properties.getCamundaProperties().stream())
                .anyMatch(property -> DECLARATIONS.contains(String.valueOf(property.getCamundaName())));
        Set<String> inferred = declaresQuestions ? Set.of() : DECLARATIONS;
        List<String> added = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        List<String> rerouted = new ArrayList<>();
        for (FlowNode node : edited.all(FlowNode.class).toList()) {
            FlowNode original = originals.remove(node.getId());
            if (original == null) {
                added.add(FlowLabels.name(node));
            } else if (!definition(shipped, original, inferred).equals(definition(edited, node, inferred))) {
                changed.add(FlowLabels.name(node));
            } else if (!routes(shipped, original).equals(routes(edited, node))) {
                rerouted.add(FlowLabels.name(node));
            }
        }
        List<String> removed = originals.values().stream().map(FlowLabels::name).toList();
        return added.isEmpty() && changed.isEmpty() && rerouted.isEmpty() && removed.isEmpty()
                ? Optional.empty()
                : Optional.of(new DiagramDifference(
                        edited.id(), List.copyOf(added), List.copyOf(changed), List.copyOf(rerouted), removed));
    }

    private static List<Object> routes(Diagram diagram, FlowNode node) {
        return diagram.flowsFrom(node).stream()
                .<Object>map(flow ->
                        List.of(flow.getTarget().getId(), FlowLabels.expression(flow), FlowLabels.isDefault(flow)))
                .toList();
    }

    /** The contents of a sub-process are compared as nodes of their own. */
    private static List<Object> definition(Diagram diagram, FlowNode node, Set<String> inferred) {
        Element xml = diagram.xmlOf(node);
        Map<String, String> attributes = attributes(xml);
        attributes.remove("name");
        List<Element> parts = children(xml).stream()
                .filter(child -> !(node instanceof SubProcess)
                        || Set.of("extensionElements", "multiInstanceLoopCharacteristics")
                                .contains(child.getLocalName()))
                .toList();
        return List.of(xml.getLocalName(), attributes, canonical(parts, inferred));
    }

    private static List<Object> canonical(List<Element> elements, Set<String> inferred) {
        return elements.stream()
                .filter(element -> counts(element, inferred))
                .<Object>map(element -> List.of(
                        element.getLocalName(),
                        attributes(element),
                        Expressions.childrenOf(element).isEmpty()
                                ? element.getTextContent().strip()
                                : canonical(children(element), inferred)))
                .toList();
    }

    /**
     * Whether an element affects behaviour. Ignores descriptive properties, which change no command, and empty ones,
     * which a template always writes.
     */
    private static boolean counts(Element element, Set<String> inferred) {
        String name = element.getAttribute("name");
        return switch (element.getLocalName()) {
            case "property" ->
                !Set.of("stage", "leaves", "clears").contains(name)
                        && !inferred.contains(name)
                        && !element.getAttribute("value").isBlank();
            case "properties" -> children(element).stream().anyMatch(child -> counts(child, inferred));
            default -> true;
        };
    }

    private static List<Element> children(Element element) {
        return Expressions.childrenOf(element).stream()
                .filter(child -> !IGNORED_CHILDREN.contains(child.getLocalName()))
                .toList();
    }

    private static Map<String, String> attributes(Element element) {
        Map<String, String> attributes = new TreeMap<>();
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Node attribute = element.getAttributes().item(i);
            String name = Objects.requireNonNullElse(attribute.getLocalName(), attribute.getNodeName());
            if (!IGNORED_ATTRIBUTES.contains(name) && !attribute.getNodeName().matches("xmlns.*|xsi:type")) {
                attributes.put(name, attribute.getNodeValue());
            }
        }
        if (element.getLocalName().equals("in") && attributes.containsKey("source")) {
            // a template writes the same mapping as an expression
            attributes.putIfAbsent("sourceExpression", "${%s}".formatted(attributes.remove("source")));
        }
        return attributes;
    }
}
