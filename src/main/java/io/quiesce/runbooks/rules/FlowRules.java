package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Reach;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CompensateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.TerminateEventDefinition;
import org.camunda.bpm.model.bpmn.instance.TimerEventDefinition;

/** Checks that the arrows lead from the start through every element to an end, and that each task does something. */
public final class FlowRules {

    /** The rules that a shutdown may break on battery, because its result then tells how far it got. */
    public static final Set<Rule> RULES =
            Set.of(Rule.UNREACHABLE_ELEMENT, Rule.DEAD_END, Rule.EMPTY_TASK, Rule.ENDLESS_LOOP);

    private FlowRules() {}

    /** Of several such elements in a row, reports only the first. */
    public static Stream<Violation> unreachableElement(Diagram diagram) {
        Set<FlowNode> reachable = Reach.reachable(diagram);
        Stream<FlowNode> stray = diagram.all(FlowNode.class)
                .filter(node -> !reachable.contains(node) && !(node instanceof BoundaryEvent))
                .filter(node -> !(node.getParentElement() instanceof SubProcess around) || reachable.contains(around))
                .sorted(Comparator.comparing(node -> diagram.flowsTo(node) > 0));
        return firstOfEach(diagram, stray)
                .map(node -> diagram.violation(
                        Rule.UNREACHABLE_ELEMENT,
                        node,
                        "No arrow leads from the start to '%s', so a run never gets there.".formatted(label(node)),
                        "Draw an arrow to it from the element that comes before it, or delete it."));
    }

    public static Stream<Violation> deadEnd(Diagram diagram) {
        List<FlowNode> nodes = Reach.reachable(diagram).stream()
                .filter(node -> !isHandler(node))
                .toList();
        List<FlowNode> last =
                nodes.stream().filter(node -> diagram.after(node).isEmpty()).toList();
        Stream<Violation> withoutArrow = last.stream()
                .filter(node -> !(node instanceof EndEvent))
                .map(node -> diagram.violation(
                        Rule.DEAD_END,
                        node,
                        "No arrow leaves '%s', so a run would stop there.".formatted(label(node)),
                        "Draw an arrow from it to the next element, or to an end event."));
        Set<FlowNode> leadOut = leadingTo(diagram, nodes, last);
        Stream<FlowNode> trapped =
                nodes.stream().filter(node -> !leadOut.contains(node) && !isEndedFromOutside(diagram, node));
        Stream<Violation> inLoops = firstOfEach(
                        diagram,
                        trapped.filter(node -> diagram.reachableFrom(node).contains(node)))
                .map(node -> diagram.violation(
                        Rule.DEAD_END,
                        node,
                        "The arrows from '%s' go round in a circle, and none leads on to an end."
                                .formatted(label(node)),
                        "Draw an arrow out of the loop, to the next element or to an end event."));
        return Stream.concat(withoutArrow, inLoops);
    }

    public static Stream<Violation> emptyTask(Diagram diagram) {
        return Reach.reachable(diagram).stream()
                .filter(node -> Set.of("task", "manualTask")
                        .contains(node.getElementType().getTypeName()))
                .map(
                        node -> diagram.violation(
                                Rule.EMPTY_TASK,
                                node,
                                "The task '%s' does nothing: a run would pass it without a command or a question."
                                        .formatted(label(node)),
                                "Apply a template to it, such as 'Run command, ask if it fails' or 'Ask a person', or delete it."));
    }

    /** Event sub-processes and compensation have no arrows of their own. */
    private static boolean isHandler(FlowNode node) {
        return (node instanceof SubProcess inner && inner.triggeredByEvent())
                || (node instanceof Activity activity && activity.isForCompensation())
                || (node instanceof BoundaryEvent && Diagram.has(node, CompensateEventDefinition.class));
    }

    private static Set<FlowNode> leadingTo(Diagram diagram, List<FlowNode> nodes, List<FlowNode> targets) {
        Map<FlowNode, List<FlowNode>> before = new HashMap<>();
        for (FlowNode node : nodes) {
            Stream.concat(diagram.after(node).stream(), diagram.boundariesOf(node).stream())
                    .forEach(next -> before.computeIfAbsent(next, any -> new ArrayList<>())
                            .add(node));
        }
        return Diagram.reachable(targets, node -> before.getOrDefault(node, List.of()));
    }

    /** A loop needs no way out if a parallel branch can terminate it, or a timer around it. */
    private static boolean isEndedFromOutside(Diagram diagram, FlowNode node) {
        return diagram.scopesAround(node).stream()
                .anyMatch(scope -> diagram.childrenOf(scope, EndEvent.class)
                                .anyMatch(end -> Diagram.has(end, TerminateEventDefinition.class))
                        || diagram.boundariesOf(scope).stream()
                                .anyMatch(event ->
                                        event.cancelActivity() && Diagram.has(event, TimerEventDefinition.class)));
    }

    /** Leaves out each node that an earlier one leads to. */
    private static Stream<FlowNode> firstOfEach(Diagram diagram, Stream<FlowNode> nodes) {
        List<FlowNode> first = new ArrayList<>();
        Set<FlowNode> following = new HashSet<>();
        for (FlowNode node : nodes.toList()) {
            if (!following.contains(node)) {
                first.add(node);
                following.addAll(diagram.reachableFrom(node));
            }
        }
        return first.stream();
    }

    static String label(FlowNode node) {
        return Diagram.nameOf(node).strip().replaceAll("\\s+", " ");
    }
}
