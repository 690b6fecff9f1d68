package io.quiesce.runbooks.rules.drawn;

import io.quiesce.run.plan.StepPosition;
import io.quiesce.runbooks.rules.model.Diagram;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Lists all service tasks of a runbook and its phases in execution order, including those that change nothing. */
final class StepSequence {

    /** Nested calls multiply, so a few small files could have millions of paths. */
    private static final int MAX_VISITS = 20 * DrawnRunbook.MAX_ACTIONS;

    private static final String GROUP = "group";
    private static final Pattern LITERAL = Pattern.compile("[$#]\\{\\s*['\"](\\w+)['\"]\\s*}");

    private final Map<String, Diagram> diagrams;
    private final Map<ModelElementInstance, FlowGraph> graphs = new HashMap<>();
    private final List<StepPosition> positions = new ArrayList<>();
    private int visits;

    private StepSequence(Map<String, Diagram> diagrams) {
        this.diagrams = diagrams;
    }

    static List<StepPosition> collect(String runbook, Map<String, Diagram> diagrams) {
        StepSequence sequence = new StepSequence(diagrams);
        sequence.visitProcess(runbook, List.of(), false);
        return List.copyOf(sequence.positions);
    }

    private void visitProcess(String id, List<CallActivity> calls, boolean exceptional) {
        Diagram diagram = diagrams.get(id);
        if (diagram != null) {
            visitScope(diagram, diagram.process(), calls, exceptional);
        }
    }

    private void visitScope(
            Diagram diagram, ModelElementInstance scope, List<CallActivity> calls, boolean exceptional) {
        FlowGraph graph = graphs.computeIfAbsent(scope, key -> new FlowGraph(diagram, scope));
        for (FlowNode node : graph.order()) {
            if (++visits > MAX_VISITS) {
                return;
            }
            visit(diagram, node, calls, exceptional || !graph.isOnMainPath(node));
        }
        diagram.handlersOf(scope).forEach(handler -> visitScope(diagram, handler, calls, true));
    }

    private void visit(Diagram diagram, FlowNode node, List<CallActivity> calls, boolean exceptional) {
        if (node instanceof SubProcess inner) {
            visitScope(diagram, inner, calls, exceptional);
        } else if (node instanceof CallActivity call && !calls.contains(call)) {
            List<CallActivity> deeper =
                    Stream.concat(calls.stream(), Stream.of(call)).toList();
            visitProcess(String.valueOf(call.getCalledElement()), deeper, exceptional);
        } else if (node instanceof ServiceTask task) {
            List<String> path = Stream.concat(calls.stream(), Stream.of(task))
                    .map(FlowNode::getId)
                    .toList();
            positions.add(
                    new StepPosition(path, Diagram.bean(task).orElse("") + groupSuffix(task, calls), exceptional));
        }
    }

    /** The group is a literal in the task's input, or else in the nearest call that passes one. */
    private static String groupSuffix(ServiceTask task, List<CallActivity> calls) {
        var input = Diagram.inputs(task).get(GROUP);
        if (input == null) {
            return "";
        }
        Stream<String> passed = calls.stream()
                .flatMap(call -> Diagram.extensions(call, CamundaIn.class))
                .filter(in -> GROUP.equals(in.getCamundaTarget()))
                .flatMap(in -> Stream.ofNullable(in.getCamundaSourceExpression()));
        return Stream.concat(passed, Stream.of(input.getTextContent()))
                .map(text -> LITERAL.matcher(text.strip()).replaceAll("$1"))
                .filter(text -> text.matches("\\w+"))
                .reduce((outer, inner) -> inner)
                .map(group -> ":" + group)
                .orElse("");
    }
}
