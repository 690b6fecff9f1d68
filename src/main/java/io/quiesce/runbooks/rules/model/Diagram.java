package io.quiesce.runbooks.rules.model;

import io.quiesce.run.step.Failure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.Artifact;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BoundaryEvent;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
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
import org.w3c.dom.Element;

/** One process of a deployment, as a graph of its elements. A scope is the process or one of its sub-processes. */
public final class Diagram {

    private final String file;
    private final Process process;
    private final WorkBudget budget;
    private final List<FlowElement> elements = new ArrayList<>();
    private final Map<Class<?>, List<FlowElement>> byType = new ConcurrentHashMap<>();
    private final Map<ModelElementInstance, List<FlowElement>> children = new HashMap<>();
    private final Map<ModelElementInstance, ModelElementInstance> parents = new HashMap<>();
    private final Map<ModelElementInstance, List<SubProcess>> handlers = new HashMap<>();
    private final Set<String> calledIds = new HashSet<>();
    private final Map<String, List<Reader>> readers = new HashMap<>();
    private final Map<ModelElementInstance, List<FlowNode>> next = new HashMap<>();
    private final Map<ModelElementInstance, List<SequenceFlow>> flows = new HashMap<>();
    private final Map<ModelElementInstance, Integer> entries = new HashMap<>();
    private final Map<ModelElementInstance, List<BoundaryEvent>> boundaries = new HashMap<>();
    private final Map<String, Element> xmlById = new HashMap<>();

    /** An expression that reads a variable, and the element that holds it. */
    public record Reader(FlowElement element, String expression) {}

    Diagram(String file, Process process, Element xml, WorkBudget budget) {
        this.file = file;
        this.budget = budget;
        this.process = process;
        gather(process);
        index(xml);
        for (SequenceFlow flow : all(SequenceFlow.class).toList()) {
            FlowNode source = flow.getSource();
            FlowNode target = flow.getTarget();
            if (source != null && target != null) {
                add(next, source, target);
                add(flows, source, flow);
                entries.merge(target, 1, Integer::sum);
            }
        }
        all(CallActivity.class).forEach(call -> calledIds.add(String.valueOf(call.getCalledElement())));
        elements.stream().filter(element -> element.getId() != null).forEach(this::indexReaders);
        all(SubProcess.class)
                .filter(SubProcess::triggeredByEvent)
                .forEach(handler -> add(handlers, handler.getParentElement(), handler));
        all(IntermediateThrowEvent.class).forEach(this::connectLink);
        all(BoundaryEvent.class)
                .filter(event -> event.getAttachedTo() != null)
                .forEach(event -> add(boundaries, event.getAttachedTo(), event));
    }

    private void indexReaders(FlowElement element) {
        for (String text : Expressions.findInElement(this, element)) {
            Expressions.read(text)
                    .variables()
                    .forEach(variable -> readers.computeIfAbsent(variable, any -> new ArrayList<>())
                            .add(new Reader(element, text)));
        }
    }

    private static <T> void add(Map<ModelElementInstance, List<T>> byNode, ModelElementInstance node, T value) {
        byNode.computeIfAbsent(node, any -> new ArrayList<>()).add(value);
    }

    private void connectLink(IntermediateThrowEvent link) {
        Optional<String> name = linkName(link);
        childrenOf(link.getParentElement(), IntermediateCatchEvent.class)
                .filter(event -> name.isPresent() && name.equals(linkName(event)))
                .forEach(event -> add(next, link, event));
    }

    private static Optional<String> linkName(FlowNode event) {
        return definitions(event, LinkEventDefinition.class)
                .map(LinkEventDefinition::getName)
                .findFirst();
    }

    private void gather(ModelElementInstance scope) {
        List<FlowElement> inScope = List.copyOf(scope.getChildElementsByType(FlowElement.class));
        children.put(scope, inScope);
        for (FlowElement element : inScope) {
            elements.add(element);
            parents.put(element, scope);
            if (element instanceof SubProcess) {
                gather(element);
            }
        }
    }

    private void index(Element element) {
        xmlById.putIfAbsent(element.getAttribute("id"), element);
        Expressions.childrenOf(element).forEach(this::index);
    }

    public String file() {
        return file;
    }

    public String id() {
        return process.getId();
    }

    public Process process() {
        return process;
    }

    /** Returns the XML element behind a flow element or the process. */
    public Element xmlOf(BaseElement element) {
        return Objects.requireNonNull(xmlById.get(element.getId()));
    }

    /** Whether people may start it in Tasklist. */
    public boolean isStartable() {
        return process.isCamundaStartableInTasklist();
    }

    /** Includes the elements of sub-processes. {@link ReadFiles} refuses a file in which an element has no id. */
    public <T extends ModelElementInstance> Stream<T> all(Class<T> type) {
        return filterByType(
                byType.computeIfAbsent(
                        type, any -> elements.stream().filter(type::isInstance).toList()),
                type);
    }

    private <T> Stream<T> filterByType(List<? extends FlowElement> candidates, Class<T> type) {
        List<T> found =
                candidates.stream().filter(type::isInstance).map(type::cast).toList();
        budget.spend(1 + candidates.size() / 4 + (long) found.size() * WorkBudget.PER_ELEMENT);
        return found.stream();
    }

    /** Returns the annotations or associations of the whole file: those of a pool stand outside its process. */
    public <T extends Artifact> Stream<T> artifacts(Class<T> type) {
        Collection<T> found = process.getModelInstance().getModelElementsByType(type);
        budget.spend(elements.size() + 2L * found.size() * WorkBudget.PER_ELEMENT);
        return found.stream();
    }

    /** Returns the ids of the processes that this one calls. */
    Set<String> calledIds() {
        budget.spend(WorkBudget.PER_ELEMENT + calledIds.size());
        return calledIds;
    }

    /** Returns the expressions that read a variable, except those in mappings. */
    public List<Reader> readersOf(String variable) {
        List<Reader> found = readers.getOrDefault(variable, List.of());
        budget.spend(found.size());
        return found;
    }

    /** Returns the elements of a type directly in a scope, without those in its sub-processes. */
    public <T extends FlowElement> Stream<T> childrenOf(ModelElementInstance scope, Class<T> type) {
        return filterByType(children.getOrDefault(scope, List.of()), type);
    }

    /** Returns the elements of a type inside a node at any depth, and the node itself if it has that type. */
    public <T extends FlowNode> Stream<T> subtreeOf(FlowNode node, Class<T> type) {
        List<FlowElement> subtree = new ArrayList<>(List.of(node));
        for (int i = 0; i < subtree.size(); i++) {
            subtree.addAll(children.getOrDefault(subtree.get(i), List.of()));
        }
        return filterByType(subtree, type);
    }

    /** Returns the targets of a node's outgoing flows, or of the link that it throws. */
    public List<FlowNode> after(FlowNode node) {
        List<FlowNode> targets = next.getOrDefault(node, List.of());
        budget.spend(1L + targets.size());
        return targets;
    }

    /** The flows out of a node, in the order in which the engine looks at them. */
    public List<SequenceFlow> flowsFrom(FlowNode node) {
        return flows.getOrDefault(node, List.of());
    }

    /** How many flows lead to a node. */
    public int flowsTo(FlowNode node) {
        return entries.getOrDefault(node, 0);
    }

    /** Returns the nodes in the same scope that are reachable from this node over at least one flow. */
    public Set<FlowNode> reachableFrom(FlowNode node) {
        return reachable(after(node), one -> {
            List<FlowNode> successors = new ArrayList<>(after(one));
            boundariesOf(one).forEach(event -> successors.addAll(after(event)));
            return successors;
        });
    }

    /** Returns the starts and all that their successors lead to, breadth first. */
    public static <T> Set<T> reachable(List<T> starts, Function<T, List<T>> successors) {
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

    public List<FlowNode> startsOf(ModelElementInstance scope) {
        return List.copyOf(childrenOf(scope, StartEvent.class).toList());
    }

    /** Returns the nodes that are reachable from this node, in its own scope and in the enclosing scopes. */
    public Set<FlowNode> laterThan(FlowNode node) {
        Set<FlowNode> later = reachableFrom(node);
        for (ModelElementInstance scope : scopesAround(node)) {
            if (scope instanceof SubProcess around) {
                later.addAll(reachableFrom(around));
            }
        }
        return later;
    }

    public List<BoundaryEvent> boundariesOf(ModelElementInstance element) {
        List<BoundaryEvent> events = boundaries.getOrDefault(element, List.of());
        budget.spend(events.size());
        return events;
    }

    /** The event sub-processes of a scope. */
    public Stream<SubProcess> handlersOf(ModelElementInstance scope) {
        return filterByType(handlers.getOrDefault(scope, List.of()), SubProcess.class);
    }

    /** Returns the end events that end the process: its own, and those of its interrupting event sub-processes. */
    public Stream<EndEvent> ends() {
        return Stream.concat(Stream.of(process), handlersOf(process).filter(this::interrupts))
                .flatMap(scope -> childrenOf(scope, EndEvent.class));
    }

    public boolean interrupts(SubProcess handler) {
        return childrenOf(handler, StartEvent.class).allMatch(StartEvent::isInterrupting);
    }

    /** Returns the scopes that enclose an element, from the innermost to the process. */
    public List<ModelElementInstance> scopesAround(ModelElementInstance element) {
        List<ModelElementInstance> scopes = new ArrayList<>();
        ModelElementInstance scope = element;
        while (!scope.equals(process)) {
            scope = parents.containsKey(scope) ? parents.get(scope) : scope.getParentElement();
            scopes.add(scope);
        }
        budget.spend(scopes.size());
        return scopes;
    }

    /** Returns the bean name of the task's step; empty unless the delegate expression is a plain name. */
    public static Optional<String> bean(ServiceTask task) {
        return StepReference.bean(task.getCamundaDelegateExpression());
    }

    /** Returns the element's input parameters by name, in the file's order. */
    public static Map<String, CamundaInputParameter> inputs(BaseElement element) {
        Map<String, CamundaInputParameter> inputs = new LinkedHashMap<>();
        extensions(element, CamundaInputOutput.class)
                .forEach(mapping -> mapping.getCamundaInputParameters()
                        .forEach(input -> inputs.put(String.valueOf(input.getCamundaName()), input)));
        return inputs;
    }

    public static List<CamundaOutputParameter> outputs(BaseElement element) {
        return extensions(element, CamundaInputOutput.class)
                .flatMap(mapping -> mapping.getCamundaOutputParameters().stream())
                .toList();
    }

    static Stream<ModelElementInstance> parameters(BaseElement element) {
        return Stream.concat(inputs(element).values().stream(), outputs(element).stream());
    }

    public static String nameOf(FlowElement element) {
        return element.getName() == null ? element.getId() : element.getName();
    }

    public static <T extends ModelElementInstance> Stream<T> extensions(BaseElement element, Class<T> type) {
        return element.getExtensionElements() == null
                ? Stream.empty()
                : element.getExtensionElements().getChildElementsByType(type).stream();
    }

    public static <T extends EventDefinition> Stream<T> definitions(FlowNode event, Class<T> type) {
        return event.getChildElementsByType(type).stream();
    }

    public static Stream<MultiInstanceLoopCharacteristics> loops(FlowElement element) {
        return element.getChildElementsByType(MultiInstanceLoopCharacteristics.class).stream();
    }

    /** Whether a boundary event of the call catches {@link Failure#NOT_SPARED}, by which it declares a return. */
    public boolean declaresReturn(CallActivity call) {
        return boundariesOf(call).stream()
                .flatMap(event -> definitions(event, ErrorEventDefinition.class))
                .flatMap(error -> Stream.ofNullable(error.getError()))
                .anyMatch(error -> Failure.NOT_SPARED.equals(error.getErrorCode()));
    }

    public static boolean has(FlowNode event, Class<? extends EventDefinition> definition) {
        return !event.getChildElementsByType(definition).isEmpty();
    }

    public Violation violation(Rule rule, BaseElement element, String problem, String remedy) {
        return new Violation(file, element.getId(), rule, problem, remedy);
    }
}
