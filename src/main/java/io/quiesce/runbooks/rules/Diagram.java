package io.quiesce.runbooks.rules;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.EventDefinition;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.IntermediateCatchEvent;
import org.camunda.bpm.model.bpmn.instance.IntermediateThrowEvent;
import org.camunda.bpm.model.bpmn.instance.LinkEventDefinition;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.Process;
import org.camunda.bpm.model.bpmn.instance.SequenceFlow;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.SubProcess;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputOutput;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOutputParameter;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

/** One process of a deployment, as a graph of its elements. A scope is the process or one of its sub-processes. */
final class Diagram {

    private final String file;
    private final Process process;
    private final List<FlowElement> elements = new ArrayList<>();
    private final Map<String, List<FlowNode>> next = new HashMap<>();
    private final Map<String, List<SequenceFlow>> flows = new HashMap<>();
    private final Map<String, Integer> entries = new HashMap<>();
    private final Map<String, List<BoundaryEvent>> boundaries = new HashMap<>();
    private final Map<String, Element> xmlById = new HashMap<>();

    Diagram(String file, Process process) {
        this.file = file;
        this.process = process;
        gather(process);
        var xml = process.getModelInstance().getDocument().getDomSource();
        index(((Document) xml.getNode()).getDocumentElement());
        all(SequenceFlow.class).forEach(flow -> {
            if (flow.getSource() != null && flow.getTarget() != null) {
                add(next, flow.getSource(), flow.getTarget());
                add(flows, flow.getSource(), flow);
                entries.merge(flow.getTarget().getId(), 1, Integer::sum);
            }
        });
        all(IntermediateThrowEvent.class).forEach(this::connectLink);
        all(BoundaryEvent.class)
                .filter(event -> event.getAttachedTo() != null)
                .forEach(event -> add(boundaries, event.getAttachedTo(), event));
    }

    private static <T> void add(Map<String, List<T>> byId, FlowNode node, T value) {
        byId.computeIfAbsent(node.getId(), id -> new ArrayList<>()).add(value);
    }

    private void connectLink(IntermediateThrowEvent link) {
        Optional<String> name = linkName(link);
        in(link.getParentElement(), IntermediateCatchEvent.class)
                .filter(event -> name.isPresent() && name.equals(linkName(event)))
                .forEach(event -> add(next, link, event));
    }

    private static Optional<String> linkName(FlowNode event) {
        return definitions(event, LinkEventDefinition.class)
                .map(LinkEventDefinition::getName)
                .findFirst();
    }

    private void gather(ModelElementInstance scope) {
        for (FlowElement element : scope.getChildElementsByType(FlowElement.class)) {
            elements.add(element);
            if (element instanceof SubProcess) {
                gather(element);
            }
        }
    }

    private void index(Element element) {
        xmlById.putIfAbsent(element.getAttribute("id"), element);
        Expressions.childrenOf(element).forEach(this::index);
    }

    String file() {
        return file;
    }

    String id() {
        return process.getId();
    }

    Process process() {
        return process;
    }

    /** Returns the XML element behind a flow element. */
    Element xmlOf(FlowElement element) {
        return Objects.requireNonNull(xmlById.get(element.getId()));
    }

    /** Whether people may start it in Tasklist. */
    boolean isStartable() {
        return process.isCamundaStartableInTasklist();
    }

    /** Includes the elements of sub-processes. {@link ReadFiles} refuses a file in which an element has no id. */
    <T extends ModelElementInstance> Stream<T> all(Class<T> type) {
        return elements.stream().filter(type::isInstance).map(type::cast);
    }

    /** Returns the elements of a type directly in a scope, without those in its sub-processes. */
    <T extends FlowElement> Stream<T> in(ModelElementInstance scope, Class<T> type) {
        return all(type).filter(element -> element.getParentElement().equals(scope));
    }

    /** Returns the elements of a type inside a node at any depth, and the node itself if it has that type. */
    <T extends FlowNode> Stream<T> within(FlowNode node, Class<T> type) {
        return all(type)
                .filter(inner -> inner.equals(node) || scopesAround(inner).contains(node));
    }

    /** Returns the targets of a node's outgoing flows, or of the link that it throws. */
    List<FlowNode> after(FlowNode node) {
        return next.getOrDefault(node.getId(), List.of());
    }

    /** The flows out of a node, in the order in which the engine looks at them. */
    List<SequenceFlow> flowsFrom(FlowNode node) {
        return flows.getOrDefault(node.getId(), List.of());
    }

    /** How many flows lead to a node. */
    int flowsTo(FlowNode node) {
        return entries.getOrDefault(node.getId(), 0);
    }

    /** Returns the nodes in the same scope that are reachable from this node over at least one flow. */
    Set<FlowNode> reachableFrom(FlowNode node) {
        return reachable(after(node), one -> {
            List<FlowNode> successors = new ArrayList<>(after(one));
            boundariesOf(one).forEach(event -> successors.addAll(after(event)));
            return successors;
        });
    }

    /** Returns the starts and all that their successors lead to, breadth first. */
    static <T> Set<T> reachable(List<T> starts, Function<T, List<T>> successors) {
        Set<T> reached = new LinkedHashSet<>();
        Deque<T> open = new ArrayDeque<>(starts);
        while (!open.isEmpty()) {
            T one = open.remove();
            if (reached.add(one)) {
                open.addAll(successors.apply(one));
            }
        }
        return reached;
    }

    List<FlowNode> startsOf(ModelElementInstance scope) {
        return List.copyOf(in(scope, StartEvent.class).toList());
    }

    /** Returns the nodes that are reachable from this node, in its own scope and in the enclosing scopes. */
    Set<FlowNode> laterThan(FlowNode node) {
        Set<FlowNode> later = reachableFrom(node);
        for (ModelElementInstance scope : scopesAround(node)) {
            if (scope instanceof SubProcess around) {
                later.addAll(reachableFrom(around));
            }
        }
        return later;
    }

    List<BoundaryEvent> boundariesOf(ModelElementInstance element) {
        return element instanceof Activity activity ? boundaries.getOrDefault(activity.getId(), List.of()) : List.of();
    }

    /** The event sub-processes of a scope. */
    Stream<SubProcess> handlersOf(ModelElementInstance scope) {
        return in(scope, SubProcess.class).filter(SubProcess::triggeredByEvent);
    }

    /** Returns the end events that end the process: its own, and those of its interrupting event sub-processes. */
    Stream<EndEvent> ends() {
        return Stream.concat(Stream.of(process), handlersOf(process).filter(this::interrupts))
                .flatMap(scope -> in(scope, EndEvent.class));
    }

    boolean interrupts(SubProcess handler) {
        return in(handler, StartEvent.class).allMatch(StartEvent::isInterrupting);
    }

    /** Returns the scopes that enclose an element, from the innermost to the process. */
    List<ModelElementInstance> scopesAround(ModelElementInstance element) {
        List<ModelElementInstance> scopes = new ArrayList<>();
        ModelElementInstance scope = element;
        while (!scope.equals(process)) {
            scope = scope.getParentElement();
            scopes.add(scope);
        }
        return scopes;
    }

    /** Returns the bean name of the task's step; empty unless the delegate expression is a plain name. */
    static Optional<String> bean(ServiceTask task) {
        return StepReference.bean(task.getCamundaDelegateExpression());
    }

    /** Returns the element's input parameters by name, in the file's order. */
    static Map<String, CamundaInputParameter> inputs(BaseElement element) {
        Map<String, CamundaInputParameter> inputs = new LinkedHashMap<>();
        extensions(element, CamundaInputOutput.class).forEach(mapping -> mapping.getCamundaInputParameters()
                .forEach(input -> inputs.put(String.valueOf(input.getCamundaName()), input)));
        return inputs;
    }

    static List<CamundaOutputParameter> outputs(BaseElement element) {
        return extensions(element, CamundaInputOutput.class)
                .flatMap(mapping -> mapping.getCamundaOutputParameters().stream())
                .toList();
    }

    static Stream<ModelElementInstance> parameters(BaseElement element) {
        return Stream.concat(inputs(element).values().stream(), outputs(element).stream());
    }

    static String nameOf(FlowElement element) {
        return element.getName() == null ? element.getId() : element.getName();
    }

    static <T extends ModelElementInstance> Stream<T> extensions(BaseElement element, Class<T> type) {
        return element.getExtensionElements() == null
                ? Stream.empty()
                : element.getExtensionElements().getChildElementsByType(type).stream();
    }

    static <T extends EventDefinition> Stream<T> definitions(FlowNode event, Class<T> type) {
        return event.getChildElementsByType(type).stream();
    }

    static Stream<MultiInstanceLoopCharacteristics> loops(FlowElement element) {
        return element.getChildElementsByType(MultiInstanceLoopCharacteristics.class).stream();
    }

    static boolean has(FlowNode event, Class<? extends EventDefinition> definition) {
        return !event.getChildElementsByType(definition).isEmpty();
    }

    Breach breach(Rule rule, BaseElement element, String problem, String remedy) {
        return new Breach(file, element.getId(), rule, problem, remedy);
    }
}
