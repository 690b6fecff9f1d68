package io.quiesce.runbooks.rules;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.BaseElement;
import org.camunda.bpm.model.bpmn.instance.BusinessRuleTask;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.bpmn.instance.FlowElement;
import org.camunda.bpm.model.bpmn.instance.IntermediateThrowEvent;
import org.camunda.bpm.model.bpmn.instance.MessageEventDefinition;
import org.camunda.bpm.model.bpmn.instance.ScriptTask;
import org.camunda.bpm.model.bpmn.instance.SendTask;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaConnector;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaExecutionListener;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaScript;
import org.camunda.bpm.model.bpmn.instance.camunda.CamundaTaskListener;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;

/** Checks that a diagram runs only known steps, each with the right setting of "Asynchronous before". */
final class StepRules {

    private static final String TEMPLATE = "Apply the template of a step to it.";

    private StepRules() {}

    static Stream<Breach> unknownStep(Contents contents) {
        return contents.elements(ServiceTask.class).stream()
                .filter(task -> contents.step(task.element()).isEmpty())
                .map(task -> task.breach(Rule.UNKNOWN_STEP, problem(task.element()), TEMPLATE));
    }

    private static String problem(ServiceTask task) {
        return Diagram.bean(task)
                .map("There is no step named '%s'."::formatted)
                .orElseGet(() -> task.getCamundaDelegateExpression() == null
                        ? "The task names no step."
                        : "The task's delegate expression is '%s', expected ${name} with the name of a step."
                                .formatted(task.getCamundaDelegateExpression()));
    }

    static Stream<Breach> asyncBefore(Contents contents) {
        return contents.stepTasks()
                .filter(use ->
                        use.task().isCamundaAsyncBefore() == use.step().bean().equals(Contents.TAKE_LEASE))
                .map(use -> use.task().isCamundaAsyncBefore()
                        ? use.breach(
                                Rule.ASYNC_BEFORE,
                                "Take lease is asynchronous, so that whoever starts a run is not told that it is refused.",
                                "Clear 'Asynchronous before'.")
                        : use.breach(
                                Rule.ASYNC_BEFORE,
                                "The step runs in the transaction of what is before it, which is undone and done again"
                                        + " when the step cannot begin.",
                                "Set 'Asynchronous before'."));
    }

    static Stream<Breach> foreignCode(Diagram diagram) {
        return Stream.<BaseElement>concat(diagram.all(FlowElement.class), Stream.of(diagram.process()))
                .flatMap(element -> foreignCodeAt(diagram, element));
    }

    private static Stream<Breach> foreignCodeAt(Diagram diagram, BaseElement element) {
        return codeIn(element).stream()
                .map(what -> diagram.breach(
                        Rule.FOREIGN_CODE,
                        element,
                        "It runs %s, which leaves no transcript and heeds no lease.".formatted(what),
                        "Use the step that does this, or ask for one."));
    }

    private static Set<String> codeIn(BaseElement element) {
        Set<String> code = new LinkedHashSet<>();
        if (element instanceof SendTask || element instanceof BusinessRuleTask || sendsMessageByCode(element)) {
            code.add("an implementation of its own");
        }
        if (element instanceof ScriptTask || Expressions.conditionsOf(element).anyMatch(Expressions::isScript)) {
            code.add("a script");
        }
        if (isExtended(element, CamundaExecutionListener.class) || isExtended(element, CamundaTaskListener.class)) {
            code.add("a listener");
        }
        if (isExtended(element, CamundaConnector.class)) {
            code.add("a connector");
        }
        if (Diagram.parameters(element).anyMatch(one -> !one.getChildElementsByType(CamundaScript.class)
                .isEmpty())) {
            code.add("a script");
        }
        return code;
    }

    private static boolean sendsMessageByCode(BaseElement element) {
        return (element instanceof EndEvent || element instanceof IntermediateThrowEvent)
                && element.getChildElementsByType(MessageEventDefinition.class).stream()
                        .anyMatch(message -> message.getCamundaClass() != null
                                || message.getCamundaDelegateExpression() != null
                                || message.getCamundaExpression() != null
                                || message.getCamundaType() != null);
    }

    private static boolean isExtended(BaseElement element, Class<? extends ModelElementInstance> type) {
        return Diagram.extensions(element, type).findAny().isPresent();
    }
}
