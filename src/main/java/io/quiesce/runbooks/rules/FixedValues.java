package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.StepTask;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;

/**
 * Finds the constants that diagrams assign to a variable. Calls may pass a constant through several processes before it
 * is read.
 */
final class FixedValues {

    private static final Pattern TEXT = Pattern.compile("[$#]\\{\\s*'([^'\\\\]*)'\\s*}");

    private final Contents contents;

    /** The constants that each process assigns itself, by process id and variable name. */
    private final Map<String, Map<String, List<AssignedConstant>>> ofProcesses = new HashMap<>();

    FixedValues(Contents contents) {
        this.contents = contents;
    }

    /** A value, and the element of a diagram that gives it. */
    record AssignedConstant(Located<?> where, String value) {}

    /** Returns the constants that a variable of a process may hold. */
    Stream<AssignedConstant> find(Diagram diagram, String variable) {
        return trace(diagram, variable, new HashSet<>()).distinct();
    }

    private Stream<AssignedConstant> trace(Diagram diagram, String variable, Set<String> visited) {
        if (!visited.add(diagram.id() + " " + variable)) {
            return Stream.empty();
        }
        Map<String, List<AssignedConstant>> own =
                ofProcesses.computeIfAbsent(diagram.id(), any -> assignedInProcess(diagram));
        List<AssignedConstant> found = new ArrayList<>(own.getOrDefault(variable, List.of()));
        for (Located<CallActivity> call : contents.callsOf(diagram)) {
            Diagram.extensions(call.element(), CamundaIn.class)
                    .forEach(in -> passedByMapping(call, in, variable, visited).forEach(found::add));
        }
        return found.stream();
    }

    private static Map<String, List<AssignedConstant>> assignedInProcess(Diagram diagram) {
        Map<String, List<AssignedConstant>> given = new HashMap<>();
        diagram.all(FlowElement.class).forEach(element -> {
            Located<?> where = new Located<>(diagram, element);
            // the inputs of a step are local to its task, and are checked there
            if (element instanceof Activity && !(element instanceof ServiceTask)) {
                Diagram.inputs(element)
                        .forEach(
                                (name, input) -> StepTask.text(input).ifPresent(text -> add(given, name, text, where)));
            }
            Diagram.outputs(element)
                    .forEach(output ->
                            add(given, String.valueOf(output.getCamundaName()), output.getTextContent(), where));
        });
        return given;
    }

    private static void add(Map<String, List<AssignedConstant>> given, String name, String text, Located<?> where) {
        constant(text)
                .filter(value -> !value.isBlank())
                .ifPresent(value ->
                        given.computeIfAbsent(name, any -> new ArrayList<>()).add(new AssignedConstant(where, value)));
    }

    private Stream<AssignedConstant> passedByMapping(
            Located<CallActivity> call, CamundaIn in, String variable, Set<String> visited) {
        if (in.getCamundaVariables() != null) {
            return trace(call.diagram(), variable, visited);
        }
        if (!variable.equals(in.getCamundaTarget())) {
            return Stream.empty();
        }
        String expression = in.getCamundaSourceExpression();
        if (expression == null) {
            return in.getCamundaSource() == null
                    ? Stream.empty()
                    : trace(call.diagram(), in.getCamundaSource(), visited);
        }
        Optional<String> source = Expressions.soleName(expression.strip());
        return source.isPresent()
                ? trace(call.diagram(), source.get(), visited)
                : constant(expression).stream().map(text -> new AssignedConstant(call, text));
    }

    private static Optional<String> constant(String expression) {
        Matcher matcher = TEXT.matcher(expression.strip());
        if (matcher.matches()) {
            return Optional.of(matcher.group(1));
        }
        return Expressions.isPlain(expression) ? Optional.of(expression.strip()) : Optional.empty();
    }
}
