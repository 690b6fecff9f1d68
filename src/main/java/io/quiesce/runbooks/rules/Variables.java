package io.quiesce.runbooks.rules;

import io.quiesce.run.step.StepDescription;
import io.quiesce.run.step.StepInput;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Expressions;
import io.quiesce.runbooks.rules.model.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.impl.BpmnModelConstants;
import org.camunda.bpm.model.bpmn.instance.Activity;
import org.camunda.bpm.model.bpmn.instance.CallActivity;
import org.camunda.bpm.model.bpmn.instance.CatchEvent;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.ErrorEventDefinition;
import org.camunda.bpm.model.bpmn.instance.EscalationEventDefinition;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.MultiInstanceLoopCharacteristics;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaIn;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaInputParameter;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaOut;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/**
 * The variables of one process: where each is known and where it is read. A variable counts as known wherever something in
 * the process sets it, whether before or after: the order is not looked at.
 */
final class Variables {

    /** Variables that are set outside the diagram, by the engine or by Quiesce. */
    static final Set<String> ALWAYS = Set.of("execution", "task", "failure", "force");

    private static final Set<String> OF_LOOPS =
            Set.of("loopCounter", "nrOfInstances", "nrOfActiveInstances", "nrOfCompletedInstances");

    /**
     * A place where a variable is read.
     *
     * @param rule the rule that is broken if nothing sets the variable
     */
    record Use(Rule rule, FlowElement element, String variable) {}

    private final Contents contents;
    private final Diagram diagram;
    private final Map<ModelElementInstance, Set<String>> local = new HashMap<>();
    private final Set<String> ofProcess = new HashSet<>();
    private final Set<String> ofStart = new HashSet<>();
    private final Set<String> ofEnds = new HashSet<>();
    private boolean maySetAny;
    private boolean startsWithAny;

    Variables(Contents contents, Diagram diagram) {
        this.contents = contents;
        this.diagram = diagram;
        diagram.all(Activity.class).forEach(this::declare);
        diagram.all(FlowElement.class).forEach(this::assign);
        diagram.childrenOf(diagram.process(), StartEvent.class).forEach(this::start);
        diagram.ends().forEach(end -> ofEnds.add(Outcomes.variable(end)));
    }

    private void declare(Activity activity) {
        Set<String> names = new HashSet<>(Diagram.inputs(activity).keySet());
        Diagram.loops(activity).forEach(loop -> {
            names.addAll(OF_LOOPS);
            Optional.ofNullable(loop.getCamundaElementVariable()).ifPresent(names::add);
        });
        local.put(activity, names);
    }

    private void assign(FlowElement element) {
        Diagram.outputs(element)
                .forEach(output -> set(diagram.scopesAround(element), String.valueOf(output.getCamundaName())));
        if (element instanceof ServiceTask task) {
            // an unknown step might set any variable
            maySetAny |= contents.step(task).isEmpty();
            contents.setBy(task).forEach(name -> set(selfAndScopes(task), name));
        } else if (element instanceof UserTask task) {
            // a missing form might set any variable
            maySetAny |= task.getCamundaFormRef() != null
                    && contents.form(task.getCamundaFormRef()).isEmpty();
            contents.submittedBy(task.getCamundaFormRef()).forEach(name -> set(selfAndScopes(task), name));
        } else if (element instanceof CallActivity call) {
            Diagram.extensions(call, CamundaOut.class).forEach(out -> {
                maySetAny |= out.getCamundaVariables() != null;
                Optional.ofNullable(out.getCamundaTarget()).ifPresent(name -> set(selfAndScopes(call), name));
            });
        } else if (element instanceof EndEvent end && diagram.ends().noneMatch(end::equals)) {
            ExtensionProperty.find(end, "sets")
                    .ifPresent(sets -> set(diagram.scopesAround(end), Outcomes.variable(end)));
        }
        setByCatchEvent(element).forEach(name -> set(diagram.scopesAround(element), name));
    }

    /** Returns the variables in which an event keeps the error or the escalation that it catches. */
    static Stream<String> setByCatchEvent(FlowElement element) {
        if (!(element instanceof CatchEvent event)) {
            return Stream.empty();
        }
        Stream<String> ofErrors = Diagram.definitions(event, ErrorEventDefinition.class)
                .flatMap(error ->
                        Stream.of(error.getCamundaErrorCodeVariable(), error.getCamundaErrorMessageVariable()));
        Stream<String> ofEscalations = Diagram.definitions(event, EscalationEventDefinition.class)
                .map(escalation ->
                        escalation.getAttributeValueNs(BpmnModelConstants.CAMUNDA_NS, "escalationCodeVariable"));
        return Stream.concat(ofErrors, ofEscalations).filter(name -> name != null);
    }

    /** A variable is set in the nearest scope that declares it, or else in the process. */
    private void set(List<ModelElementInstance> scopes, String name) {
        if (!isLocal(scopes, name)) {
            ofProcess.add(name);
        }
    }

    private void start(StartEvent start) {
        if (start.getEventDefinitions().isEmpty()) {
            contents.form(start.getCamundaFormRef())
                    .ifPresentOrElse(form -> ofStart.addAll(form.keys()), () -> startsWithAny = true);
        }
    }

    private List<ModelElementInstance> selfAndScopes(FlowElement element) {
        List<ModelElementInstance> scopes = diagram.scopesAround(element);
        scopes.add(0, element);
        return scopes;
    }

    private boolean isLocal(List<ModelElementInstance> scopes, String name) {
        return scopes.stream()
                .anyMatch(scope -> local.getOrDefault(scope, Set.of()).contains(name));
    }

    private boolean isKnown(List<ModelElementInstance> scopes, String name) {
        return maySetAny || ALWAYS.contains(name) || ofProcess.contains(name) || isLocal(scopes, name);
    }

    /** Whether the variable is set when a person starts the process. */
    boolean isKnownAtStart(String name) {
        return startsWithAny || ofStart.contains(name);
    }

    /** Whether the variable is available to the call's out mappings when the process ends. */
    boolean isKnownAtEnd(String name, CallActivity call) {
        return isKnown(List.of(), name) || ofEnds.contains(name) || handsOver(call, name);
    }

    /** Returns the variables of the called process that the call's out mappings read. */
    static Stream<String> takenBack(CallActivity call) {
        return Diagram.extensions(call, CamundaOut.class)
                .flatMap(out -> out.getCamundaSourceExpression() == null
                        ? Stream.ofNullable(out.getCamundaSource())
                        : names(out.getCamundaSourceExpression()));
    }

    /** Returns the reads of variables that the process does not set. Its start or its callers must supply them. */
    List<Use> fromOutside() {
        return diagram.all(FlowElement.class).flatMap(this::readBy).toList();
    }

    private Stream<Use> readBy(FlowElement element) {
        Stream<String> own = Stream.concat(
                Expressions.findInElement(diagram, element).stream().flatMap(Variables::names),
                element instanceof Activity activity ? plainNames(activity) : Stream.empty());
        List<Use> uses = new ArrayList<>(unknownAt(element, own));
        uses.addAll(readByInputs(element));
        Diagram.outputs(element).forEach(output -> uses.addAll(unknownAt(element, names(output.getTextContent()))));
        if (element instanceof ServiceTask task) {
            needed(task).forEach(uses::add);
        }
        return uses.stream().distinct();
    }

    private List<Use> unknownAt(FlowElement element, Stream<String> names) {
        return names.filter(name -> !isKnown(selfAndScopes(element), name))
                .map(name -> new Use(Rule.UNDEFINED_VARIABLE, element, name))
                .toList();
    }

    /** Returns the variables that an activity reads by bare name, without an expression. */
    private static Stream<String> plainNames(Activity activity) {
        return Stream.concat(
                        Diagram.extensions(activity, CamundaIn.class).map(CamundaIn::getCamundaSource),
                        Diagram.loops(activity).map(MultiInstanceLoopCharacteristics::getCamundaCollection))
                .filter(name -> name != null && Expressions.isPlain(name));
    }

    /** Inputs are evaluated in order. An input can read the inputs before it, but not itself. */
    private List<Use> readByInputs(FlowElement element) {
        List<Use> uses = new ArrayList<>();
        Set<String> before = new HashSet<>();
        if (Diagram.loops(element).findAny().isPresent()) {
            before.addAll(local.getOrDefault(element, Set.of()));
            before.removeAll(Diagram.inputs(element).keySet());
        }
        Diagram.inputs(element).forEach((input, parameter) -> {
            boolean handedOn = element instanceof ServiceTask task
                    && requiredInputs(task).contains(input)
                    && !ownInputs(task).contains(input);
            if (!handedOn) {
                names(parameter.getTextContent())
                        .filter(name -> !before.contains(name) && !isKnown(diagram.scopesAround(element), name))
                        .forEach(name -> uses.add(new Use(Rule.UNDEFINED_VARIABLE, element, name)));
            }
            before.add(input);
        });
        return uses;
    }

    private static Stream<String> names(String text) {
        return Expressions.isPlain(text) ? Stream.empty() : Expressions.read(text.strip()).variables().stream();
    }

    private Stream<Use> needed(ServiceTask task) {
        return requiredInputs(task).stream()
                .filter(name -> isEmptyInput(task, name)
                        || (!ownInputs(task).contains(name) && !isKnown(diagram.scopesAround(task), name)))
                .map(name -> new Use(Rule.MISSING_PARAMETER, task, name));
    }

    private List<String> requiredInputs(ServiceTask task) {
        List<StepInput> inputs =
                contents.step(task).map(StepDescription::inputs).orElse(List.of());
        return inputs.stream().filter(StepInput::required).map(StepInput::name).toList();
    }

    /** Returns the inputs that the task sets itself, rather than passing on the variable of the same name. */
    static Set<String> ownInputs(ServiceTask task) {
        Map<String, CamundaInputParameter> inputs = Diagram.inputs(task);
        inputs.entrySet()
                .removeIf(input -> ("${" + input.getKey() + "}")
                        .equals(input.getValue().getTextContent().strip()));
        return inputs.keySet();
    }

    private static boolean isEmptyInput(ServiceTask task, String name) {
        CamundaInputParameter input = Diagram.inputs(task).get(name);
        return input != null
                && input.getTextContent().isBlank()
                && input.getDomElement().getChildElements().isEmpty();
    }

    /** Whether an empty input parameter shadows the outer variable of the same name. */
    static boolean isHidden(Use use) {
        return use.element() instanceof ServiceTask task && isEmptyInput(task, use.variable());
    }

    /** Whether a call passes the variable in, by its name or with all others. */
    static boolean handsOver(CallActivity call, String name) {
        return Diagram.extensions(call, CamundaIn.class)
                .anyMatch(in -> in.getCamundaVariables() != null || name.equals(in.getCamundaTarget()));
    }
}
