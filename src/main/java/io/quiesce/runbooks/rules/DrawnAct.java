package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.files.FileText;
import io.quiesce.work.StepCatalogue;
import io.quiesce.work.StepDescription;
import io.quiesce.work.StepInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.ExclusiveGateway;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;

/**
 * A step in a diagram that acts on hosts, or sends them a command written in the diagram.
 *
 * @param process the id of its process, which may be a phase of the runbook
 * @param element the id of its task
 * @param name the name of its task, or of the call activity if that supplies its inputs
 * @param bean the bean name of the step
 * @param inputs the unevaluated inputs, from the task or else from the call of its phase
 * @param after the names of the activities directly before the step; several where paths merge
 */
public record DrawnAct(
        String process,
        String element,
        String name,
        String bean,
        Map<String, String> inputs,
        ReachConditions conditions,
        List<String> after) {

    public DrawnAct {
        inputs = Map.copyOf(inputs);
        after = List.copyOf(after);
    }

    /** Returns a copy with the input values of an actual run. */
    public DrawnAct with(Map<String, String> given) {
        Map<String, String> stripped = new LinkedHashMap<>();
        given.forEach((input, value) -> stripped.put(input, value.strip()));
        return new DrawnAct(process, element, name, bean, stripped, conditions, after);
    }

    /**
     * Returns the acts of a runbook and of the phases that it calls, in the order of its flows.
     *
     * @param files all files of the runbook's deployment
     */
    public static List<DrawnAct> of(String runbook, Map<String, FileText> files, StepCatalogue steps) {
        Contents contents = Contents.of(files, steps);
        List<DrawnAct> acts = new ArrayList<>();
        Diagram diagram = contents.diagrams().get(runbook);
        if (diagram != null) {
            Caller start = new Caller(runbook, Set.of(runbook), Map.of(), List.of());
            new ActCollector(contents, acts).visitScope(diagram, diagram.process(), ReachConditions.ALWAYS, start);
        }
        return List.copyOf(acts);
    }

    /**
     * The conditions under which a run reaches an element.
     *
     * @param when such as {@code Any client left? yes}; none if every run reaches it
     * @param forceful whether a run reaches it only through a choice that a second person must confirm
     */
    public record ReachConditions(List<String> when, boolean forceful) {

        public static final ReachConditions ALWAYS = new ReachConditions(List.of(), false);

        private ReachConditions and(@Nullable String more, boolean force) {
            return new ReachConditions(
                    Stream.concat(when.stream(), Stream.ofNullable(more)).toList(), forceful || force);
        }
    }

    /**
     * The call through which a process is reached.
     *
     * @param name the name of the call, or else its id
     * @param processes the processes on the call stack; a recursive call adds no acts
     * @param given the source expressions of the call's in mappings, by target variable
     * @param after the names of the activities directly before the call
     */
    private record Caller(String name, Set<String> processes, Map<String, String> given, List<String> after) {

        private Caller of(CallActivity call, String process, List<String> before) {
            Map<String, String> given = new LinkedHashMap<>();
            Diagram.extensions(call, CamundaIn.class).forEach(in -> {
                if (in.getCamundaSourceExpression() != null) {
                    given.put(String.valueOf(in.getCamundaTarget()), in.getCamundaSourceExpression());
                }
            });
            Set<String> stack = new HashSet<>(processes);
            stack.add(process);
            return new Caller(Diagram.nameOf(call), stack, given, before);
        }
    }

    /** Walks through a diagram scope by scope. */
    private record ActCollector(Contents contents, List<DrawnAct> acts) {

        private void visitScope(Diagram diagram, ModelElementInstance scope, ReachConditions way, Caller caller) {
            Set<FlowNode> all = reached(diagram, scope, null);
            Map<SequenceFlow, Set<FlowNode>> reachedWithout = new LinkedHashMap<>();
            all.stream()
                    .filter(ExclusiveGateway.class::isInstance)
                    .flatMap(gateway -> diagram.flowsFrom(gateway).stream())
                    .filter(flow -> diagram.flowsFrom(flow.getSource()).size() > 1)
                    // approval precedes all acts, so it is not listed as a condition
                    .filter(flow -> !isTakenFor(flow, Set.of(DrawnQuestion.APPROVE)))
                    .forEach(flow -> reachedWithout.put(flow, reached(diagram, scope, flow)));
            Set<String> force = diagram.all(UserTask.class)
                    .flatMap(task -> DrawnQuestion.of(task).forceful().stream())
                    .collect(Collectors.toSet());
            force.add(DrawnQuestion.CONFIRM);
            for (FlowNode node : all) {
                ReachConditions here = way;
                for (SequenceFlow flow : reachedWithout.keySet()) {
                    if (!reachedWithout.getOrDefault(flow, all).contains(node)) {
                        here = here.and(conditionLabel(flow), isTakenFor(flow, force));
                    }
                }
                visit(diagram, node, here, caller);
            }
            diagram.handlersOf(scope)
                    .forEach(handler -> visitScope(diagram, handler, way.and(handler.getName(), false), caller));
        }

        private void visit(Diagram diagram, FlowNode node, ReachConditions way, Caller caller) {
            if (node instanceof SubProcess inner) {
                visitScope(diagram, inner, way, caller);
            } else if (node instanceof CallActivity call) {
                Diagram called = contents.called(call).orElse(null);
                if (called != null && !caller.processes().contains(called.id())) {
                    Caller inner = caller.of(call, called.id(), before(diagram, call, caller));
                    visitScope(called, called.process(), way, inner);
                }
            } else if (node instanceof ServiceTask task) {
                contents.step(task)
                        .filter(step -> step.destructive() || step.sendsCommand())
                        .ifPresent(step -> acts.add(new DrawnAct(
                                diagram.id(),
                                task.getId(),
                                inputsFrom(caller, step).isEmpty() ? Diagram.nameOf(task) : caller.name(),
                                step.bean(),
                                inputsOf(task, step, caller),
                                way,
                                before(diagram, task, caller))));
            }
        }

        private static Map<String, String> inputsFrom(Caller caller, StepDescription step) {
            Map<String, String> given = new LinkedHashMap<>(caller.given());
            given.keySet()
                    .removeIf(name -> step.input(name).filter(StepInput::ofCall).isEmpty());
            return given;
        }

        /** Returns the nearest named activity on each path to a node. At a phase's start, looks before its call. */
        private static List<String> before(Diagram diagram, FlowNode node, Caller caller) {
            Set<String> names = new LinkedHashSet<>();
            Set<FlowNode> visited = new HashSet<>();
            Deque<FlowNode> open = new ArrayDeque<>(List.of(node));
            while (!open.isEmpty()) {
                FlowNode earlier = open.remove();
                if (!visited.add(earlier)) {
                    continue;
                }
                boolean holdsNode =
                        earlier.equals(node) || diagram.scopesAround(node).contains(earlier);
                if (earlier instanceof BoundaryEvent event) {
                    Optional.ofNullable(event.getAttachedTo())
                            .map(Activity::getName)
                            .ifPresent(names::add);
                } else if (earlier instanceof StartEvent && earlier.getParentElement() instanceof SubProcess scope) {
                    open.add(scope);
                } else if (earlier instanceof StartEvent) {
                    names.addAll(caller.after());
                } else if (earlier instanceof Activity && earlier.getName() != null && !holdsNode) {
                    names.add(earlier.getName());
                } else {
                    predecessors(diagram, earlier).forEach(open::add);
                }
            }
            return List.copyOf(names);
        }

        private static Stream<FlowNode> predecessors(Diagram diagram, FlowNode node) {
            return Stream.concat(
                    diagram.all(SequenceFlow.class)
                            .filter(flow -> node.equals(flow.getTarget()))
                            .map(SequenceFlow::getSource),
                    diagram.all(FlowNode.class)
                            .filter(link -> linkedFrom(diagram, link).contains(node)));
        }

        /** Returns the events that catch the link which a node throws. */
        private static List<FlowNode> linkedFrom(Diagram diagram, FlowNode node) {
            return diagram.flowsFrom(node).isEmpty() ? diagram.after(node) : List.of();
        }

        private static Map<String, String> inputsOf(ServiceTask task, StepDescription step, Caller caller) {
            Map<String, String> given = inputsFrom(caller, step);
            Diagram.inputs(task).forEach((name, input) -> {
                String text = input.getTextContent().strip();
                if (!text.isEmpty() || !given.containsKey(name)) {
                    given.put(name, text);
                }
            });
            return given;
        }

        private static boolean isTakenFor(SequenceFlow flow, Set<String> choices) {
            return Expressions.conditionTexts(flow)
                    .anyMatch(text -> Condition.of(text).asksFor(choices));
        }

        private static String conditionLabel(SequenceFlow flow) {
            String answer = flow.getName() == null ? "otherwise" : flow.getName();
            return (Diagram.nameOf(flow.getSource()) + " " + answer).strip();
        }

        /** Returns the nodes of a scope that are reachable without the flow {@code closed}, breadth first. */
        private static Set<FlowNode> reached(
                Diagram diagram, ModelElementInstance scope, @Nullable SequenceFlow closed) {
            return Diagram.reachable(diagram.startsOf(scope), node -> {
                List<FlowNode> next = new ArrayList<>(linkedFrom(diagram, node));
                diagram.flowsFrom(node).stream()
                        .filter(flow -> !flow.equals(closed))
                        .forEach(flow -> next.add(flow.getTarget()));
                next.addAll(diagram.boundariesOf(node));
                return next;
            });
        }
    }
}
