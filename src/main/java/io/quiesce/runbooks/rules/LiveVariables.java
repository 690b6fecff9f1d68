package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Located;
import io.quiesce.runbooks.rules.model.WorkBudget;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/**
 * Liveness analysis: a variable is live if a later condition may read it before the run sets it again. Two paths that
 * agree on all live variables take the same flows.
 */
final class LiveVariables {

    /** Storing a variable for an element takes heap too, and their number can grow with the square of a diagram. */
    private static final int PER_STORED_VARIABLE = 20;

    private final Contents contents;

    /** The variables that are live before each element, by process and element. */
    private final Map<String, Map<FlowNode, Set<String>>> before = new HashMap<>();

    private final Map<SequenceFlow, Set<String>> readByFlow = new HashMap<>();
    private final Map<FlowNode, Set<String>> writtenByNode = new HashMap<>();
    private final Map<Diagram, Set<FlowNode>> backwards = new HashMap<>();
    private final Set<String> everLive = new HashSet<>();
    private boolean changed;

    LiveVariables(Contents contents) {
        this.contents = contents;
        do {
            changed = false;
            contents.all().forEach(this::round);
        } while (changed);
    }

    /** Returns the variables that are live when a run reaches an element. */
    Set<String> liveBefore(Diagram diagram, FlowNode node) {
        Set<String> live = before.getOrDefault(diagram.id(), Map.of()).getOrDefault(node, Set.of());
        contents.budget().spend(3L * live.size());
        return live;
    }

    /** Returns the variables that are live at the start of a scope, or of any of its event sub-processes. */
    Set<String> atStart(Diagram diagram, ModelElementInstance scope) {
        Set<String> live = new HashSet<>();
        diagram.childrenOf(scope, StartEvent.class).forEach(start -> live.addAll(liveBefore(diagram, start)));
        diagram.handlersOf(scope).forEach(handler -> live.addAll(atStart(diagram, handler)));
        return live;
    }

    private void round(Diagram diagram) {
        for (FlowNode node : backwards.computeIfAbsent(diagram, LiveVariables::backwards)) {
            contents.budget().spend(4L * WorkBudget.PER_ELEMENT);
            Set<String> live = liveAfter(diagram, node);
            live.removeAll(writtenBy(diagram, node));
            live.addAll(liveInside(diagram, node));
            diagram.boundariesOf(node).forEach(event -> live.addAll(liveBefore(diagram, event)));
            everLive.addAll(live);
            Set<String> stored = before.computeIfAbsent(diagram.id(), any -> new HashMap<>())
                    .computeIfAbsent(node, any -> new HashSet<>());
            contents.budget().spend((long) PER_STORED_VARIABLE * Math.max(0, live.size() - stored.size()));
            changed |= stored.addAll(live);
        }
    }

    /** Returns each element after those that follow it. Liveness spreads backwards, so this order needs few rounds. */
    private static Set<FlowNode> backwards(Diagram diagram) {
        Set<FlowNode> order = new LinkedHashSet<>();
        Set<FlowNode> begun = new HashSet<>();
        Deque<FlowNode> open = new ArrayDeque<>(diagram.startsOf(diagram.process()));
        diagram.all(FlowNode.class).forEach(open::addLast);
        while (!open.isEmpty()) {
            FlowNode node = open.pop();
            if (begun.add(node)) {
                open.push(node);
                Stream.of(diagram.startsOf(node), diagram.boundariesOf(node), diagram.after(node))
                        .flatMap(List::stream)
                        .filter(next -> !begun.contains(next))
                        .forEach(open::push);
            } else {
                order.add(node);
            }
        }
        return order;
    }

    /** Returns the variables that are live after an element. */
    Set<String> liveAfter(Diagram diagram, FlowNode node) {
        Set<String> live = new HashSet<>();
        diagram.after(node).forEach(next -> live.addAll(liveBefore(diagram, next)));
        diagram.flowsFrom(node).forEach(flow -> live.addAll(readBy(flow)));
        if (node instanceof EndEvent) {
            live.addAll(afterScope(diagram, node.getParentElement()));
        }
        return live;
    }

    private Set<String> afterScope(Diagram diagram, ModelElementInstance scope) {
        if (scope instanceof SubProcess inner) {
            return inner.triggeredByEvent()
                    ? afterScope(diagram, inner.getParentElement())
                    : afterAnyExit(diagram, inner);
        }
        return readByCallers(diagram);
    }

    /** Returns the variables that a caller maps out of this process and may read afterwards. */
    private Set<String> readByCallers(Diagram diagram) {
        Set<String> live = new HashSet<>();
        for (Located<CallActivity> call : contents.callsOf(diagram)) {
            Set<String> later = afterAnyExit(call.diagram(), call.element());
            Diagram.extensions(call.element(), CamundaOut.class)
                    .filter(out -> later.contains(String.valueOf(out.getCamundaTarget())))
                    .forEach(out -> live.addAll(source(out.getCamundaSource(), out.getCamundaSourceExpression())));
        }
        return live;
    }

    private Set<String> afterAnyExit(Diagram diagram, FlowNode activity) {
        Set<String> live = liveAfter(diagram, activity);
        diagram.boundariesOf(activity).forEach(event -> live.addAll(liveBefore(diagram, event)));
        return live;
    }

    private Set<String> readBy(SequenceFlow flow) {
        return readByFlow.computeIfAbsent(
                flow, any -> Expressions.variablesOf(flow).collect(Collectors.toSet()));
    }

    private static Set<String> source(@Nullable String variable, @Nullable String expression) {
        if (variable != null) {
            return Set.of(variable);
        }
        return expression == null ? Set.of() : Expressions.read(expression).variables();
    }

    /** Returns the variables that are live inside an activity when it begins. */
    private Set<String> liveInside(Diagram diagram, FlowNode node) {
        Set<String> live = new HashSet<>();
        if (node instanceof ServiceTask task) {
            // the rules read one input too, to check the order of its values
            contents.step(task)
                    .flatMap(step -> step.order().inOrder())
                    .map(input -> Diagram.inputs(task).get(input))
                    .ifPresent(choice -> live.addAll(
                            Expressions.read(choice.getTextContent().strip()).variables()));
        } else if (node instanceof SubProcess inner) {
            live.addAll(atStart(diagram, inner));
            live.removeAll(Diagram.inputs(inner).keySet());
        } else if (node instanceof CallActivity call) {
            contents.called(call).ifPresent(called -> {
                Set<String> wanted = atStart(called, called.process());
                Diagram.extensions(call, CamundaIn.class).forEach(in -> {
                    if (in.getCamundaVariables() != null) {
                        live.addAll(wanted);
                    } else if (wanted.contains(String.valueOf(in.getCamundaTarget()))) {
                        live.addAll(source(in.getCamundaSource(), in.getCamundaSourceExpression()));
                    }
                });
            });
        }
        return live;
    }

    /** Like {@link #writtenBy}, but a call that takes all variables back may set any. */
    Set<String> mayBeWrittenBy(Diagram diagram, FlowNode node) {
        boolean takesAll = node instanceof CallActivity
                && Diagram.extensions(node, CamundaOut.class).anyMatch(out -> out.getCamundaVariables() != null);
        Set<String> written = takesAll ? everLive : writtenBy(diagram, node);
        contents.budget().spend(written.size());
        return written;
    }

    /** Returns the variables that an element always sets when it completes. */
    Set<String> writtenBy(Diagram diagram, FlowNode node) {
        return writtenByNode.computeIfAbsent(node, any -> findWritten(diagram, node));
    }

    private Set<String> findWritten(Diagram diagram, FlowNode node) {
        Set<String> written = new HashSet<>();
        Diagram.outputs(node).forEach(output -> written.add(String.valueOf(output.getCamundaName())));
        Variables.setByCatchEvent(node).forEach(written::add);
        if (node instanceof ServiceTask task) {
            written.addAll(contents.setBy(task));
        } else if (node instanceof UserTask task) {
            written.addAll(contents.submittedBy(task.getCamundaFormRef()));
        } else if (node instanceof CallActivity call) {
            Diagram.extensions(call, CamundaOut.class)
                    .map(CamundaOut::getCamundaTarget)
                    .filter(name -> name != null)
                    .forEach(written::add);
        } else if (node instanceof EndEvent end) {
            boolean namesAVariable = ExtensionProperty.find(end, "sets").isPresent();
            boolean endsTheProcess = diagram.ends().anyMatch(end::equals);
            if (namesAVariable || endsTheProcess) {
                written.add(Outcomes.variable(end));
            }
        }
        return written;
    }
}
