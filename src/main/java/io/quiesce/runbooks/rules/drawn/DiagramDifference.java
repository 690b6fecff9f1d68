package io.quiesce.runbooks.rules.drawn;

import io.quiesce.runbooks.files.FileText;
import io.quiesce.runbooks.rules.drawn.ElementFields.Field;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Reach;
import io.quiesce.runbooks.rules.model.ReadFiles;
import io.quiesce.runbooks.rules.model.Submission;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.FlowNode;

/**
 * How a process differs from an original of the same id, in what the engine does. Layout, labels, documentation
 * and what applying a template adds do not count. Neither does an element that no run can reach, so one that has lost
 * its way in is removed. Each list has the names of elements.
 *
 * @param process the id of the process
 * @param rerouted the elements whose outgoing flows have other targets or conditions
 */
public record DiagramDifference(
        String process, List<String> added, List<String> changed, List<String> rerouted, List<String> removed) {

    /** These fields change no command. */
    private static final Set<String> DESCRIPTIVE = Set.of(
            "name",
            "documentation",
            "extension property stage",
            "extension property leaves",
            "extension property clears");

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
        return Optional.ofNullable(readAll(xml).get(process));
    }

    static Map<String, Diagram> readAll(String xml) {
        Submission file = new Submission(Map.of("compared.bpmn", FileText.of(xml)), Optional.empty());
        return new ReadFiles(file, WorkBudget.unlimited()).diagrams();
    }

    private static List<FlowNode> reached(Diagram diagram) {
        return diagram.all(FlowNode.class)
                .filter(Reach.reachable(diagram)::contains)
                .toList();
    }

    /** Returns empty if the two do the same. */
    static Optional<DiagramDifference> between(Diagram shipped, Diagram edited) {
        Map<String, FlowNode> originals = new LinkedHashMap<>();
        reached(shipped).forEach(node -> originals.put(node.getId(), node));

        List<String> added = new ArrayList<>();
        List<String> changed = new ArrayList<>();
        List<String> rerouted = new ArrayList<>();
        for (FlowNode node : reached(edited)) {
            FlowNode original = originals.remove(node.getId());
            if (original == null) {
                added.add(FlowLabels.name(node));
            } else if (!definition(shipped, original).equals(definition(edited, node))) {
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

    private static List<Field> definition(Diagram diagram, FlowNode node) {
        return ElementFields.of(diagram.xmlOf(node)).stream()
                .filter(field -> !DESCRIPTIVE.contains(field.name()))
                .toList();
    }
}
