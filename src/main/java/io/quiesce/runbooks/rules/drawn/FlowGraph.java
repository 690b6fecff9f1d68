package io.quiesce.runbooks.rules.drawn;

import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/**
 * The reachable nodes of one scope, in the order in which a run reaches them. A node comes after all that lead to it,
 * and a whole loop comes before what follows it. This is Bourdoncle's weak topological order.
 */
final class FlowGraph {

    /** @param flow null for a link, and for the step from an activity to its boundary event */
    record Edge(FlowNode from, FlowNode to, @Nullable SequenceFlow flow) {

        boolean isBoundary() {
            return to instanceof BoundaryEvent;
        }
    }

    private final Map<FlowNode, List<Edge>> outgoing = new HashMap<>();
    private final Map<FlowNode, List<Edge>> incoming = new HashMap<>();
    private final List<FlowNode> order = new ArrayList<>();
    private final Map<FlowNode, Integer> index = new HashMap<>();
    private final List<Set<FlowNode>> loops = new ArrayList<>();
    private final Set<FlowNode> mainPath;

    FlowGraph(Diagram diagram, ModelElementInstance scope) {
        List<FlowNode> starts = diagram.startsOf(scope);
        Set<FlowNode> nodes = Diagram.reachable(starts, node -> connect(diagram, node));
        this.mainPath = Diagram.reachable(
                starts,
                node -> from(node).stream()
                        .filter(edge -> !edge.isBoundary())
                        .map(Edge::to)
                        .toList());
        arrange(nodes, starts, edge -> true, order, new ArrayList<>());
        order.forEach(node -> index.put(node, index.size()));
        arrange(nodes, order, edge -> !isRetry(edge), new ArrayList<>(), loops);
    }

    private List<FlowNode> connect(Diagram diagram, FlowNode node) {
        List<Edge> edges = new ArrayList<>();
        diagram.flowsFrom(node).forEach(flow -> edges.add(new Edge(node, flow.getTarget(), flow)));
        if (edges.isEmpty()) {
            diagram.after(node).forEach(link -> edges.add(new Edge(node, link, null)));
        }
        diagram.boundariesOf(node).forEach(event -> edges.add(new Edge(node, event, null)));
        outgoing.put(node, edges);
        edges.forEach(edge ->
                incoming.computeIfAbsent(edge.to(), key -> new ArrayList<>()).add(edge));
        return edges.stream().map(Edge::to).toList();
    }

    /** Whether the edge leads from a failure to the person who may retry. Every phase has that loop. */
    private boolean isRetry(Edge edge) {
        return !isOnMainPath(edge.to())
                && DrawnQuestion.listProperty(edge.to(), "choices").contains("retry");
    }

    /** Whether a run can reach the node without any boundary event. */
    boolean isOnMainPath(FlowNode node) {
        return mainPath.contains(node);
    }

    List<FlowNode> order() {
        return order;
    }

    /** The loops, outer ones first, without those that need a person to retry after a failure. */
    List<Set<FlowNode>> loops() {
        return loops;
    }

    List<Edge> from(FlowNode node) {
        return outgoing.getOrDefault(node, List.of());
    }

    /** Returns the edges into a node, without those that close a loop. */
    List<Edge> into(FlowNode node) {
        return incoming.getOrDefault(node, List.of()).stream()
                .filter(this::isForward)
                .toList();
    }

    boolean isForward(Edge edge) {
        return index.getOrDefault(edge.from(), 0) < index.getOrDefault(edge.to(), 0);
    }

    /** Returns these nodes and all that follow them without going round a loop. */
    Set<FlowNode> downstream(List<FlowNode> nodes) {
        return Diagram.reachable(
                nodes,
                node -> from(node).stream()
                        .filter(this::isForward)
                        .map(Edge::to)
                        .toList());
    }

    /** Returns the nodes that lead to one of these without going round a loop. */
    Set<FlowNode> upstream(List<FlowNode> nodes) {
        return Diagram.reachable(
                nodes.stream().flatMap(node -> sources(node).stream()).toList(), this::sources);
    }

    private List<FlowNode> sources(FlowNode node) {
        return into(node).stream().map(Edge::from).toList();
    }

    /** Finds the strongly connected components (Kosaraju), and arranges each without the edges back to its head. */
    private void arrange(
            Set<FlowNode> nodes,
            Collection<FlowNode> entries,
            Predicate<Edge> counts,
            List<FlowNode> arranged,
            List<Set<FlowNode>> found) {
        Predicate<Edge> inside = edge -> nodes.contains(edge.from()) && nodes.contains(edge.to()) && counts.test(edge);
        List<FlowNode> finished = new ArrayList<>();
        Set<FlowNode> visited = new HashSet<>();
        entries.forEach(entry -> visit(entry, inside, visited, finished));
        Set<FlowNode> open = new HashSet<>(finished);
        for (int i = finished.size() - 1; i >= 0; i--) {
            FlowNode head = finished.get(i);
            if (!open.contains(head)) {
                continue;
            }
            Set<FlowNode> component = Diagram.reachable(
                    List.of(head),
                    node -> incoming.getOrDefault(node, List.of()).stream()
                            .filter(edge -> open.contains(edge.from()) && inside.test(edge))
                            .map(Edge::from)
                            .toList());
            open.removeAll(component);
            if (from(head).stream().anyMatch(edge -> component.contains(edge.to()) && inside.test(edge))) {
                found.add(component);
                arrange(
                        component,
                        List.of(head),
                        edge -> !edge.to().equals(head) && counts.test(edge),
                        arranged,
                        found);
            } else {
                arranged.add(head);
            }
        }
    }

    /** Takes the last edge first, so that the branch of the first edge is listed first. */
    private void visit(FlowNode node, Predicate<Edge> counts, Set<FlowNode> visited, List<FlowNode> finished) {
        if (!visited.add(node)) {
            return;
        }
        List<Edge> edges = from(node);
        for (int i = edges.size() - 1; i >= 0; i--) {
            if (counts.test(edges.get(i))) {
                visit(edges.get(i).to(), counts, visited, finished);
            }
        }
        finished.add(node);
    }
}
