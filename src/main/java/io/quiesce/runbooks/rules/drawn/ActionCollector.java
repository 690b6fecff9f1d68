package io.quiesce.runbooks.rules.drawn;

import io.quiesce.run.execution.CallActivityInputs;
import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.files.ScriptFiles;
import io.quiesce.runbooks.rules.PathEffects;
import io.quiesce.runbooks.rules.drawn.FlowGraph.Edge;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.DrawnAction.Stage;
import io.quiesce.runbooks.rules.model.DrawnQuestion;
import io.quiesce.runbooks.rules.model.Placement;
import io.quiesce.runbooks.rules.model.Reach;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaProperties;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Lists the actions of a runbook and of the phases that it calls, in the order in which a run reaches them. */
final class ActionCollector {

    /** What a node can be, contain or call. */
    private enum Content {
        ACT,
        SURVEY,
        APPROVAL
    }

    /**
     * How a run gets to a scope.
     *
     * @param calls the call activities on the way, outermost first
     * @param after the names of the activities directly before the scope
     * @param following what comes after the scope
     * @param isApproved whether an approval comes before the scope
     * @param hasReturn see {@link DrawnAction#hasReturn}
     */
    private record Route(
            List<CallActivity> calls,
            Placement placement,
            List<String> after,
            Set<Content> following,
            boolean isApproved,
            boolean hasReturn) {}

    private final Map<String, Diagram> diagrams;
    private final Contents contents;
    private final ScriptFiles scripts;
    private final List<DrawnAction> actions = new ArrayList<>();
    private final Map<ModelElementInstance, ScopeLayout> layouts = new HashMap<>();
    private final Map<FlowNode, Set<Content>> contentOfNode = new HashMap<>();
    private final Map<Diagram, Set<Diagram>> callees = new HashMap<>();

    private ActionCollector(Map<String, Diagram> diagrams, Contents contents, ScriptFiles scripts) {
        this.scripts = scripts;
        this.diagrams = diagrams;
        this.contents = contents;
    }

    /** @param diagrams the processes by id, which need not be those of {@code contents} */
    static DrawnRunbook.Outline collect(
            String runbook, Map<String, Diagram> diagrams, Contents contents, ScriptFiles scripts) {
        ActionCollector collector = new ActionCollector(diagrams, contents, scripts);
        Diagram diagram = diagrams.get(runbook);
        if (diagram == null) {
            return new DrawnRunbook.Outline(List.of(), false, false, false);
        }
        collector.visitScope(
                diagram, diagram.process(), new Route(List.of(), Placement.ALWAYS, List.of(), Set.of(), false, false));
        Set<Content> all = collector.contentOf(diagram.all(FlowNode.class));
        return new DrawnRunbook.Outline(
                collector.actions,
                all.contains(Content.SURVEY),
                all.contains(Content.APPROVAL),
                all.contains(Content.APPROVAL) && !collector.reachesApproval(diagram));
    }

    private boolean reachesApproval(Diagram runbook) {
        return Diagram.reachable(
                        List.of(runbook),
                        caller -> Reach.reachable(caller).stream()
                                .flatMap(node -> called(node).stream())
                                .toList())
                .stream()
                .flatMap(diagram -> Reach.reachable(diagram).stream())
                .anyMatch(node ->
                        node instanceof UserTask task && DrawnQuestion.of(task).isApproval());
    }

    private void visitScope(Diagram diagram, ModelElementInstance scope, Route route) {
        ScopeLayout layout = layouts.computeIfAbsent(
                scope,
                key -> new ScopeLayout(
                        diagram, new FlowGraph(diagram, scope), node -> holds(diagram, node, Content.ACT)));
        for (FlowNode node : layout.graph().order()) {
            if (holds(diagram, node, Content.ACT) && actions.size() <= DrawnRunbook.MAX_ACTIONS) {
                visit(diagram, node, routeTo(diagram, node, layout, route));
            }
        }
        diagram.handlersOf(scope).forEach(handler -> {
            Placement placement = route.placement().and(placementOf(diagram, handler));
            visitScope(
                    diagram,
                    handler,
                    new Route(route.calls(), placement, List.of(), Set.of(), route.isApproved(), route.hasReturn()));
        });
    }

    private Route routeTo(Diagram diagram, FlowNode node, ScopeLayout layout, Route outer) {
        FlowGraph graph = layout.graph();
        Placement own = layout.placementOf(node);
        // every wait polls in a loop, so that loop is not listed as a repetition
        boolean isWait = stepOf(node).flatMap(step -> step.order().doneWhen()).isPresent();
        List<String> repeats = new ArrayList<>(isWait ? List.of() : own.repeats());
        Diagram.loops(node).map(FlowLabels::describe).forEach(repeats::add);
        Set<Content> following = EnumSet.noneOf(Content.class);
        following.addAll(outer.following());
        graph.downstream(List.of(node)).stream()
                .filter(later -> !later.equals(node))
                .forEach(later -> following.addAll(contentOf(diagram, later)));
        boolean isApproved = outer.isApproved()
                || graph.upstream(List.of(node)).stream().anyMatch(one -> holds(diagram, one, Content.APPROVAL));
        Placement placement = outer.placement().and(own.withRepeats(repeats));
        return new Route(
                outer.calls(), placement, before(graph, node, outer), following, isApproved, outer.hasReturn());
    }

    private static Placement placementOf(Diagram diagram, SubProcess handler) {
        List<String> when = diagram.startsOf(handler).stream()
                .map(start -> FlowLabels.event(start) + " occurs")
                .toList();
        return diagram.interrupts(handler)
                ? new Placement(when, List.of(), List.of(), false, true)
                : new Placement(when, List.of("each time"), List.of("beside the other steps"), false, true);
    }

    private void visit(Diagram diagram, FlowNode node, Route route) {
        if (node instanceof SubProcess inner) {
            visitScope(diagram, inner, route);
        } else if (node instanceof CallActivity call && !route.calls().contains(call)) {
            called(call).ifPresent(phase -> visitCall(diagram, call, phase, route));
        } else if (node instanceof ServiceTask task) {
            stepOf(task).ifPresent(step -> actions.add(toAction(diagram, task, step, route)));
        }
    }

    private void visitCall(Diagram caller, CallActivity call, Diagram phase, Route route) {
        List<String> repeats = new ArrayList<>(route.placement().repeats());
        if (calleesOf(phase).contains(caller)) {
            repeats.add("each time that '%s' calls itself".formatted(phase.id()));
        }
        List<CallActivity> calls =
                Stream.concat(route.calls().stream(), Stream.of(call)).toList();
        Placement placement = route.placement().withRepeats(repeats);
        visitScope(
                phase,
                phase.process(),
                new Route(
                        calls,
                        placement,
                        route.after(),
                        route.following(),
                        route.isApproved(),
                        route.hasReturn() || caller.declaresReturn(call)));
    }

    private DrawnAction toAction(Diagram diagram, ServiceTask task, StepDescription step, Route route) {
        Optional<CallActivity> call = route.calls().stream().reduce((outer, inner) -> inner);
        Map<String, String> inputs = new LinkedHashMap<>();
        call.stream()
                .flatMap(one -> Diagram.extensions(one, CamundaIn.class))
                .filter(in -> in.getCamundaSourceExpression() != null)
                .filter(in -> step.input(String.valueOf(in.getCamundaTarget()))
                        .filter(StepInput::ofCall)
                        .isPresent())
                .forEach(in -> inputs.put(in.getCamundaTarget(), in.getCamundaSourceExpression()));
        call.flatMap(CallActivityInputs::answerName)
                .filter(any -> step.input(CallActivityInputs.KEEP_AS)
                        .filter(StepInput::ofCall)
                        .isPresent())
                .ifPresent(answer -> inputs.put(CallActivityInputs.KEEP_AS, answer));
        FlowNode labelled = inputs.isEmpty() ? task : call.orElseThrow();
        String name = ExtensionProperty.findNonBlank(labelled, "resultName").orElseGet(() -> FlowLabels.name(labelled));
        Diagram.inputs(task).forEach((input, parameter) -> {
            if (!parameter.getTextContent().isBlank()) {
                inputs.put(input, parameter.getTextContent());
            }
        });
        List<String> path = Stream.concat(route.calls().stream(), Stream.of(task))
                .map(FlowNode::getId)
                .toList();
        return new DrawnAction(
                diagram.id(),
                path,
                name,
                step,
                inputs,
                route.placement(),
                stageOf(route),
                route.after(),
                scripts,
                properties(
                        task,
                        call.filter(any ->
                                step.input("command").filter(StepInput::ofCall).isPresent())),
                route.hasReturn());
    }

    private static Map<String, String> properties(ServiceTask task, Optional<CallActivity> call) {
        Map<String, String> properties = new HashMap<>();
        Stream.<FlowNode>concat(call.stream(), Stream.of(task))
                .flatMap(node -> Diagram.extensions(node, CamundaProperties.class))
                .flatMap(all -> all.getCamundaProperties().stream())
                .filter(one -> one.getCamundaName() != null && one.getCamundaValue() != null)
                .forEach(one -> properties.put(one.getCamundaName(), one.getCamundaValue()));
        return properties;
    }

    private static Stage stageOf(Route route) {
        if (route.isApproved() || !route.following().contains(Content.APPROVAL)) {
            return Stage.LATER;
        }
        return route.following().contains(Content.SURVEY) ? Stage.BEFORE_SURVEY : Stage.BEFORE_APPROVAL;
    }

    /** Returns the nearest named activity on each path to a node. At the start of a scope, looks before the scope. */
    private static List<String> before(FlowGraph graph, FlowNode node, Route outer) {
        Set<FlowNode> earlier = Diagram.reachable(
                List.of(node),
                one -> isNamedActivity(one) && !one.equals(node)
                        ? List.of()
                        : graph.into(one).stream().map(Edge::from).toList());
        return earlier.stream()
                .filter(one -> one instanceof StartEvent || (isNamedActivity(one) && !one.equals(node)))
                .flatMap(one -> one instanceof StartEvent ? outer.after().stream() : Stream.of(FlowLabels.name(one)))
                .distinct()
                .toList();
    }

    private static boolean isNamedActivity(FlowNode node) {
        return node instanceof Activity && node.getName() != null;
    }

    private boolean holds(Diagram diagram, FlowNode node, Content content) {
        return contentOf(diagram, node).contains(content);
    }

    private Set<Content> contentOf(Diagram diagram, FlowNode node) {
        return contentOfNode.computeIfAbsent(
                node,
                key -> contentOf(
                        node instanceof SubProcess ? diagram.subtreeOf(node, FlowNode.class) : Stream.of(node)));
    }

    /** Includes what the nodes call. */
    private Set<Content> contentOf(Stream<FlowNode> nodes) {
        Set<Content> found = EnumSet.noneOf(Content.class);
        List<FlowNode> own = nodes.toList();
        Stream<FlowNode> ofPhases = own.stream()
                .flatMap(node -> called(node).stream())
                .flatMap(phase -> calleesOf(phase).stream())
                .distinct()
                .flatMap(phase -> phase.all(FlowNode.class));
        Stream.concat(own.stream(), ofPhases).forEach(node -> {
            if (node instanceof UserTask task && DrawnQuestion.of(task).isApproval()) {
                found.add(Content.APPROVAL);
            }
            stepOf(node).filter(PathEffects::isPreflight).ifPresent(step -> found.add(Content.SURVEY));
            stepOf(node)
                    .filter(step -> step.destructive() || step.sendsCommand())
                    .ifPresent(step -> found.add(Content.ACT));
        });
        return found;
    }

    /** Returns the phase and all that it calls, directly or indirectly. */
    private Set<Diagram> calleesOf(Diagram phase) {
        return callees.computeIfAbsent(
                phase,
                key -> Diagram.reachable(
                        List.of(phase),
                        caller -> caller.all(CallActivity.class)
                                .flatMap(call -> called(call).stream())
                                .toList()));
    }

    private Optional<Diagram> called(FlowNode node) {
        return node instanceof CallActivity call
                ? Optional.ofNullable(diagrams.get(String.valueOf(call.getCalledElement())))
                : Optional.empty();
    }

    private Optional<StepDescription> stepOf(FlowNode node) {
        return node instanceof ServiceTask task ? contents.step(task) : Optional.empty();
    }
}
