package io.quiesce.runbooks.rules.drawn;

import io.quiesce.runbooks.rules.drawn.FlowGraph.Edge;
import io.quiesce.runbooks.rules.model.Condition;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.Placement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EventBasedGateway;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.InclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.ParallelGateway;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;

/** Works out the {@link Placement} of each node of one scope. Evaluates no condition: every drawn path counts. */
final class ScopeLayout {

    private static final Pattern APPROVED = Pattern.compile("[$#]\\{ *(\\w+) *== *['\"]approve['\"] *}");

    private final Diagram diagram;
    private final FlowGraph graph;
    private final Set<String> forcefulChoices;
    private final Map<Edge, Optional<String>> labels = new HashMap<>();
    private final Map<FlowNode, BranchCondition> conditions = new HashMap<>();
    private final Map<FlowNode, List<String>> repeats = new HashMap<>();
    private final Map<FlowNode, List<String>> parallel = new HashMap<>();

    /** @param holdsAction whether a node is a step that the plan lists, or contains or calls one */
    ScopeLayout(Diagram diagram, FlowGraph graph, Predicate<FlowNode> holdsAction) {
        this.diagram = diagram;
        this.graph = graph;
        this.forcefulChoices = diagram.all(UserTask.class)
                .flatMap(task -> DrawnQuestion.of(task).forceful().stream())
                .collect(Collectors.toCollection(HashSet::new));
        forcefulChoices.add(DrawnQuestion.CONFIRM);
        graph.loops().forEach(loop -> note(repeats, loop, loopText(loop)));
        for (FlowNode node : graph.order()) {
            conditions.put(node, conditionOf(node));
            noteFork(node, holdsAction);
        }
    }

    FlowGraph graph() {
        return graph;
    }

    Placement placementOf(FlowNode node) {
        BranchCondition condition = conditions.getOrDefault(node, BranchCondition.ALWAYS);
        return new Placement(
                condition.texts(edge -> label(edge).orElseThrow()),
                repeats.getOrDefault(node, List.of()),
                parallel.getOrDefault(node, List.of()),
                condition.needs(this::isForceful),
                !graph.isOnMainPath(node));
    }

    private BranchCondition conditionOf(FlowNode node) {
        return graph.into(node).stream()
                .map(edge -> {
                    BranchCondition before = conditions.getOrDefault(edge.from(), BranchCondition.ALWAYS);
                    return isCondition(edge) ? before.and(edge) : before;
                })
                .reduce((one, other) -> one.or(other, this::isEveryBranch))
                .orElse(BranchCondition.ALWAYS);
    }

    private boolean isCondition(Edge edge) {
        return label(edge).isPresent() && !isApproved(edge) && !isRebootDue(edge) && !isOnlyExit(edge);
    }

    /**
     * Whether this is the branch for a node that needs a reboot. It is not listed as a condition: the plan's reboot row
     * says so itself if the reboot is conditional, and otherwise the branch is always taken.
     */
    private boolean isRebootDue(Edge edge) {
        return expression(edge).equals(Optional.of("${rebootIsDue}"))
                && graph.into(edge.from()).stream()
                        .allMatch(in -> in.from() instanceof ServiceTask task
                                && Diagram.bean(task).equals(Optional.of("askIfRebootIsDue")));
    }

    private Optional<String> label(Edge edge) {
        return labels.computeIfAbsent(edge, key -> FlowLabels.describe(diagram, key));
    }

    /** The approval precedes every change, so it is not listed as a condition. */
    private boolean isApproved(Edge edge) {
        Matcher asked = APPROVED.matcher(Optional.ofNullable(edge.flow())
                .map(flow -> FlowLabels.condition(diagram, flow))
                .orElse(""));
        return asked.matches()
                && graph.into(edge.from()).stream().allMatch(in -> holdsAnswer(asked.group(1), in.from()));
    }

    /** Whether the node is an approval that leaves its answer in this variable, or a sub-process around one. */
    private static boolean holdsAnswer(String variable, FlowNode node) {
        // Any other question in the sub-process may have overwritten 'decision'
        if (node instanceof SubProcess inner && !variable.equals("decision")) {
            return inner.getChildElementsByType(UserTask.class).stream().anyMatch(task -> holdsAnswer(variable, task));
        }
        boolean isMapped = Diagram.outputs(node).stream()
                .anyMatch(output -> variable.equals(output.getCamundaName())
                        && output.getTextContent().strip().equals("${decision}"));
        boolean isSubmitted =
                variable.equals("decision") && !Diagram.inputs(node).containsKey(variable);
        return node instanceof UserTask task && DrawnQuestion.of(task).isApproval() && (isMapped || isSubmitted);
    }

    /** The only exit of a loop is not listed as a condition: it is always taken, and the loop's own text says when. */
    private boolean isOnlyExit(Edge edge) {
        return graph.loops().stream()
                .filter(loop -> loop.contains(edge.from()) && !loop.contains(edge.to()))
                .anyMatch(loop -> exits(loop).equals(List.of(edge)));
    }

    private List<Edge> exits(Set<FlowNode> loop) {
        return loop.stream()
                .flatMap(node -> flows(node).stream())
                .filter(edge -> !loop.contains(edge.to()))
                .toList();
    }

    private boolean isEveryBranch(Set<Edge> edges) {
        return edges.containsAll(flows(edges.iterator().next().from()));
    }

    private boolean isForceful(Edge edge) {
        return expression(edge)
                .filter(text -> Condition.of(text).asksFor(forcefulChoices))
                .isPresent();
    }

    private static Optional<String> expression(Edge edge) {
        return Optional.ofNullable(edge.flow()).flatMap(FlowLabels::expression);
    }

    private List<Edge> flows(FlowNode node) {
        return graph.from(node).stream().filter(edge -> !edge.isBoundary()).toList();
    }

    /** Names the branches that keep a run in the loop where it could leave. */
    private String loopText(Set<FlowNode> loop) {
        String staying = graph.order().stream()
                .filter(node -> loop.contains(node) && flows(node).stream().anyMatch(edge -> !loop.contains(edge.to())))
                .map(node -> graph.from(node).stream()
                        .filter(edge -> loop.contains(edge.to()))
                        .flatMap(edge -> label(edge).stream())
                        .collect(Collectors.joining(" or ")))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(" and "));
        return staying.isEmpty() ? "in a loop" : "in a loop, as long as " + staying;
    }

    private void noteFork(FlowNode fork, Predicate<FlowNode> holdsAction) {
        List<Set<FlowNode>> branches = branchesOf(fork);
        if (branches.size() < 2) {
            return;
        }
        Set<FlowNode> seen = new HashSet<>();
        Set<FlowNode> shared = new HashSet<>();
        branches.forEach(
                branch -> branch.stream().filter(node -> !seen.add(node)).forEach(shared::add));
        branches.forEach(branch -> branch.removeAll(shared));
        branches.removeIf(branch -> branch.stream().noneMatch(holdsAction));
        String name = FlowLabels.name(fork);
        for (int i = 0; branches.size() > 1 && i < branches.size(); i++) {
            note(parallel, branches.get(i), "branch %d of %d from '%s'".formatted(i + 1, branches.size(), name));
        }
        List<FlowNode> unjoined = shared.stream()
                .filter(node -> !(node instanceof ParallelGateway || node instanceof InclusiveGateway))
                .filter(node -> graph.into(node).stream().noneMatch(edge -> shared.contains(edge.from())))
                .toList();
        note(repeats, graph.downstream(unjoined), "once for each branch from '%s'".formatted(name));
    }

    /** Returns what follows each of the tokens that can leave a node at the same time. */
    private List<Set<FlowNode>> branchesOf(FlowNode node) {
        if (node instanceof ExclusiveGateway
                || node instanceof EventBasedGateway
                || graph.from(node).size() < 2) {
            return List.of();
        }
        List<Set<FlowNode>> branches = new ArrayList<>();
        List<Edge> flows = flows(node).stream()
                .filter(edge -> edge.flow() == null || !FlowLabels.isDefault(edge.flow()))
                .toList();
        flows.forEach(edge -> branches.add(graph.downstream(List.of(edge.to()))));
        for (BoundaryEvent event : diagram.boundariesOf(node)) {
            if (!event.cancelActivity()) {
                Set<FlowNode> branch = graph.downstream(List.of(event));
                note(repeats, branch, "each time that %s occurs".formatted(FlowLabels.event(event)));
                // the activity itself goes on beside the branch of its event
                branches.stream().findFirst().ifPresent(first -> first.add(node));
                branches.add(branch);
            }
        }
        return branches;
    }

    private static void note(Map<FlowNode, List<String>> notes, Set<FlowNode> nodes, String text) {
        nodes.forEach(
                node -> notes.computeIfAbsent(node, key -> new ArrayList<>()).add(text));
    }
}
