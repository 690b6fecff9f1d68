package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Condition;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.StepTask;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/** Tracks the known variable values of a {@link Path} through parameters, calls and end events. */
final class Values {

    private final Contents contents;
    private final LiveVariables live;
    private final Map<String, Condition> conditions = new HashMap<>();
    private final Map<SequenceFlow, Optional<Condition>> ofFlows = new HashMap<>();
    private final Map<SubProcess, Set<String>> setWithin = new HashMap<>();
    private final Map<FlowNode, Set<String>> setAfter = new HashMap<>();
    private final Map<FlowNode, Parameters> parameters = new HashMap<>();

    Values(Contents contents, LiveVariables live) {
        this.contents = contents;
        this.live = live;
    }

    /** The texts of an element's own parameters, by their names. */
    private record Parameters(Map<String, String> inputs, Map<String, String> outputs) {

        static Parameters of(FlowNode element) {
            Map<String, String> inputs = new HashMap<>();
            Diagram.inputs(element).forEach((name, input) -> inputs.put(name, text(input)));
            Map<String, String> outputs = new HashMap<>();
            Diagram.outputs(element)
                    .forEach(output -> outputs.put(String.valueOf(output.getCamundaName()), text(output)));
            return new Parameters(inputs, outputs);
        }

        private static String text(ModelElementInstance parameter) {
            return StepTask.text(parameter).orElse("").strip();
        }
    }

    private Parameters parameters(FlowNode element) {
        return parameters.computeIfAbsent(element, Parameters::of);
    }

    /** The condition of a flow; empty if the flow has none. */
    Optional<Condition> condition(SequenceFlow flow) {
        return ofFlows.computeIfAbsent(
                flow, any -> Expressions.conditionTexts(flow).findFirst().map(Condition::of));
    }

    private Optional<String> value(@Nullable String text, Path path) {
        if (text == null) {
            return Optional.empty();
        }
        // the engine makes null of an empty parameter
        return Expressions.isPlain(text)
                ? Optional.of(text).filter(plain -> !plain.isEmpty() && plain.equals(plain.strip()))
                : conditions.computeIfAbsent(text.strip(), Condition::of).value(path.known());
    }

    /** Returns the path inside an activity, with its input parameters as local variables. */
    Path pathInside(Activity activity, Path path) {
        Map<String, String> inputs = parameters(activity).inputs();
        return inputs.isEmpty() ? path : path.forgetting(inputs.keySet()).knowing(values(inputs, path));
    }

    private Map<String, String> values(Map<String, String> texts, Path path) {
        Map<String, String> known = new HashMap<>();
        texts.forEach((name, text) -> value(text, path).ifPresent(value -> known.put(name, value)));
        return known;
    }

    /** Returns the path after an activity: drops its local variables and applies its output parameters. */
    Path pathAfter(FlowNode activity, Path before, Path within) {
        Parameters own = parameters(activity);
        if (own.inputs().isEmpty() && own.outputs().isEmpty()) {
            return within;
        }
        // an input parameter hides an outer variable of the same name only until the activity ends
        Set<String> locals = own.inputs().keySet();
        Path outside = within.forgetting(locals).knowing(before.keeping(locals).known());
        return outside.forgetting(own.outputs().keySet()).knowing(values(own.outputs(), within));
    }

    /** Returns the path after a sub-process. A variable that the sub-process never sets keeps its earlier value. */
    Path pathAfterScope(Diagram diagram, SubProcess scope, Path before, Path atEnd) {
        Path untouched = before.forgetting(setWithin(diagram, scope));
        Map<String, String> known = untouched.knowing(atEnd.known()).known();
        return leave(scope, before, atEnd.knowing(known));
    }

    /**
     * Leaves a sub-process or a call. The run is back on its earlier branches, and unfinished work stays outstanding.
     */
    private Path leave(FlowNode activity, Path before, Path within) {
        return pathAfter(activity, before, within)
                .withBranches(before.branches())
                .afterScope(before);
    }

    /** Replaces all known values of a path, because a caller and a called process each have their own variables. */
    private static Path knowingOnly(Map<String, String> known, Path path) {
        return path.keeping(Set.of()).knowing(known);
    }

    private Set<String> setWithin(Diagram diagram, SubProcess scope) {
        return setWithin.computeIfAbsent(
                scope,
                any -> diagram.subtreeOf(scope, FlowNode.class)
                        .flatMap(node -> live.mayBeWrittenBy(diagram, node).stream())
                        .collect(Collectors.toSet()));
    }

    /** Returns the path on a parallel branch. Another branch may overwrite an editor's variable at any time. */
    Path pathAtFork(Diagram diagram, FlowNode fork, Path path) {
        return path.known().isEmpty()
                ? path
                : path.forgetting(setAfter.computeIfAbsent(fork, any -> findSetAfter(diagram, fork)));
    }

    /** Leaves out the results of steps, which change together with the facts of a path. */
    private Set<String> findSetAfter(Diagram diagram, FlowNode fork) {
        return diagram.reachableFrom(fork).stream()
                .flatMap(node -> diagram.subtreeOf(node, FlowNode.class))
                .flatMap(node -> live.mayBeWrittenBy(diagram, node).stream())
                .distinct()
                .filter(variable -> !contents.isOfSteps(variable))
                .collect(Collectors.toSet());
    }

    /** Returns the path at the start of a called process. */
    Path pathIntoCall(CallActivity call, Path before) {
        Path path = pathInside(call, before);
        Map<String, String> known = new HashMap<>();
        Diagram.extensions(call, CamundaIn.class).forEach(in -> {
            if (in.getCamundaVariables() != null) {
                path.known().forEach(known::putIfAbsent);
            } else if (in.getCamundaTarget() != null) {
                known.remove(in.getCamundaTarget());
                source(in.getCamundaSource(), in.getCamundaSourceExpression(), path)
                        .ifPresent(value -> known.put(in.getCamundaTarget(), value));
            }
        });
        return knowingOnly(known, path).inReadOnlyCall(isReadOnly(call));
    }

    /**
     * Whether the call declares its command read-only. Like the step, takes the last {@code acts} mapping literally.
     */
    static boolean isReadOnly(CallActivity call) {
        return Diagram.extensions(call, CamundaIn.class)
                .filter(in -> "acts".equals(in.getCamundaTarget()) && in.getCamundaSourceExpression() != null)
                .reduce((earlier, later) -> later)
                .filter(in -> in.getCamundaSourceExpression().equals("no"))
                .isPresent();
    }

    private Optional<String> source(@Nullable String variable, @Nullable String expression, Path path) {
        return variable == null
                ? value(expression, path)
                : Optional.ofNullable(path.known().get(variable));
    }

    /** Returns the path after a call, given the path at the end of the called process. */
    Path pathAfterCall(CallActivity call, Path before, Path atEnd) {
        Map<String, String> known = new HashMap<>(before.known());
        for (CamundaOut out : Diagram.extensions(call, CamundaOut.class).toList()) {
            String target = out.getCamundaTarget();
            if (out.getCamundaVariables() != null) {
                known.clear();
            } else if (target != null) {
                known.remove(target);
                source(out.getCamundaSource(), out.getCamundaSourceExpression(), atEnd)
                        .filter(any -> !out.getCamundaLocal())
                        .ifPresent(value -> known.put(target, value));
            }
        }
        return leave(call, before, knowingOnly(known, atEnd))
                .inReadOnlyCall(before.done().contains(Path.READ_ONLY_CALL));
    }

    /**
     * Returns the path after an end event, with the variable that the event's property {@code sets} assigns. If the end
     * of a process lacks that property, the id of the event becomes the outcome.
     */
    Path pathAfterEnd(EndEvent end, boolean isOfProcess, Path path) {
        Optional<String> assigned = Outcomes.assignedValue(end);
        Optional<String> value = isOfProcess && assigned.isEmpty() ? Outcomes.value(end) : assigned;
        return value.map(text -> path.knowing(Map.of(Outcomes.variable(end), text)))
                .orElse(path);
    }
}
