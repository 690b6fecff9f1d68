package io.quiesce.runbooks.rules.drawn;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.partitioningBy;

import io.quiesce.runbooks.rules.drawn.ElementFields.Field;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Reach;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.jspecify.annotations.Nullable;
import org.springframework.util.StringUtils;
import org.w3c.dom.Element;

/**
 * What an edit has done to the steps of a runbook and its phases. Only what a run can reach counts. A diagram that the
 * earlier files lack is not compared.
 */
public record StepChanges(List<DroppedSteps> dropped, List<ChangedStep> changed) {

    /** Elements refer to these by id, and they stand outside the process. */
    private static final Set<String> SHARED = Set.of("error", "escalation", "message", "signal");

    public enum Cause {
        REMOVED,
        UNREACHABLE,
        PHASE_NOT_CALLED
    }

    /** Steps of one diagram that ran before, and no longer do. */
    public record DroppedSteps(String process, Cause cause, List<String> steps) {}

    public record ChangedStep(String process, String name, boolean added, List<ChangedField> fields) {}

    /** A value is null if that version lacks the field. */
    public record ChangedField(
            String name, @Nullable String before, @Nullable String after) {}

    /** @param before returns the earlier text of the file that holds a process, and {@code after} the new one */
    public static StepChanges between(
            String earlierRunbook,
            Function<String, Optional<String>> before,
            String runbook,
            Function<String, Optional<String>> after) {
        Function<String, Optional<Diagram>> earlier = parsing(before);
        StepChanges changes = new StepChanges(new ArrayList<>(), new ArrayList<>());
        List<Diagram> originals = new ArrayList<>();
        for (Diagram edited : calledFrom(List.of(runbook), parsing(after))) {
            earlier.apply(edited.id().equals(runbook) ? earlierRunbook : edited.id())
                    .ifPresent(original -> {
                        originals.add(original);
                        changes.compare(original, edited);
                    });
        }
        calledFrom(originals.stream().map(Diagram::id).toList(), earlier).stream()
                .filter(phase -> !originals.contains(phase))
                .forEach(phase -> changes.drop(phase, Cause.PHASE_NOT_CALLED, Reach.reachable(phase)));
        return new StepChanges(List.copyOf(changes.dropped), List.copyOf(changes.changed));
    }

    /** Parses each file once, however many processes it holds. */
    private static Function<String, Optional<Diagram>> parsing(Function<String, Optional<String>> texts) {
        Map<String, Map<String, Diagram>> parsed = new HashMap<>();
        return id -> texts.apply(id)
                .map(text ->
                        parsed.computeIfAbsent(text, DiagramDifference::readAll).get(id));
    }

    private static List<Diagram> calledFrom(List<String> processes, Function<String, Optional<Diagram>> diagrams) {
        Function<String, List<String>> calls = id -> diagrams.apply(id).stream()
                .flatMap(diagram -> Reach.reachable(diagram).stream())
                .filter(CallActivity.class::isInstance)
                .map(call -> String.valueOf(((CallActivity) call).getCalledElement()))
                .toList();
        return Diagram.reachable(processes, calls).stream()
                .flatMap(id -> diagrams.apply(id).stream())
                .toList();
    }

    private void compare(Diagram original, Diagram edited) {
        change(edited, "The diagram as a whole", fields(original), fields(edited));
        Map<String, FlowNode> drawn = new HashMap<>();
        edited.all(FlowNode.class).forEach(node -> drawn.put(node.getId(), node));
        // a new label is no change of the arrows that lead to it
        Function<FlowNode, String> labels = node -> label(drawn.getOrDefault(node.getId(), node));
        Map<String, FlowNode> originals = new LinkedHashMap<>();
        Reach.reachable(original).forEach(node -> originals.put(node.getId(), node));
        for (FlowNode node : Reach.reachable(edited)) {
            FlowNode earlier = originals.remove(node.getId());
            List<Field> before = earlier == null ? List.of() : fields(original, earlier, labels);
            change(edited, FlowLabels.name(node), before, fields(edited, node, labels));
        }
        originals.values().stream()
                .collect(partitioningBy(node -> drawn.containsKey(node.getId())))
                .forEach((isDrawn, nodes) -> drop(edited, isDrawn ? Cause.UNREACHABLE : Cause.REMOVED, nodes));
    }

    /** Gateways and events are left out here, since the arrows of the remaining steps show their loss. */
    private void drop(Diagram diagram, Cause cause, Collection<FlowNode> nodes) {
        List<String> steps = nodes.stream()
                .filter(node -> node instanceof Activity && !(node instanceof SubProcess))
                .map(FlowLabels::name)
                .toList();
        if (!steps.isEmpty()) {
            dropped.add(new DroppedSteps(diagram.id(), cause, steps));
        }
    }

    private void change(Diagram diagram, String step, List<Field> before, List<Field> after) {
        Map<String, String> earlier = byName(before);
        Map<String, String> now = byName(after);
        List<ChangedField> fields = Stream.concat(now.keySet().stream(), earlier.keySet().stream())
                .distinct()
                .map(name -> new ChangedField(name, earlier.get(name), now.get(name)))
                .filter(field -> !Objects.equals(field.before(), field.after()))
                .toList();
        if (fields.isEmpty() && !before.equals(after)) {
            // an input can use the inputs before it
            fields = List.of(new ChangedField("order of the fields", names(before), names(after)));
        }
        if (!fields.isEmpty()) {
            changed.add(new ChangedStep(diagram.id(), step, before.isEmpty(), fields));
        }
    }

    private static Map<String, String> byName(List<Field> fields) {
        return fields.stream()
                .collect(groupingBy(Field::name, LinkedHashMap::new, mapping(Field::value, joining("\n"))));
    }

    private static String names(List<Field> fields) {
        return fields.stream().map(Field::name).collect(joining("\n"));
    }

    private static List<Field> fields(Diagram diagram) {
        Element process = diagram.xmlOf(diagram.process());
        List<Field> fields = ElementFields.of(process);
        Expressions.childrenOf((Element) process.getParentNode()).stream()
                .filter(shared -> SHARED.contains(shared.getLocalName()))
                .sorted(Comparator.comparing(shared -> shared.getAttribute("id")))
                .forEach(shared -> ElementFields.of(shared)
                        .forEach(field ->
                                fields.add(new Field(shared.getAttribute("id") + ": " + field.name(), field.value()))));
        return fields;
    }

    private static List<Field> fields(Diagram diagram, FlowNode node, Function<FlowNode, String> labels) {
        List<Field> fields = ElementFields.of(diagram.xmlOf(node));
        diagram.flowsFrom(node)
                .forEach(flow ->
                        fields.add(new Field("arrows", "to " + labels.apply(flow.getTarget()) + condition(flow))));
        diagram.boundariesOf(node).forEach(event -> fields.add(new Field("attached events", labels.apply(event))));
        return fields;
    }

    private static String condition(SequenceFlow flow) {
        return FlowLabels.expression(flow)
                        .map(expression -> " if " + expression)
                        .orElse("")
                + (FlowLabels.isDefault(flow) ? " by default" : "");
    }

    /** Labels need not be unique, so the id follows. */
    private static String label(FlowNode node) {
        String name = FlowLabels.name(node);
        return name.equals(node.getId()) ? name : "%s (%s)".formatted(StringUtils.truncate(name), node.getId());
    }
}
