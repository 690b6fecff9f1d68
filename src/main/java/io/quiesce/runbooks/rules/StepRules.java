package io.quiesce.runbooks.rules;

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
        return contents.all().flatMap(diagram -> diagram.all(ServiceTask.class)
                .filter(task -> contents.step(task).isEmpty())
                .map(task -> diagram.breach(Rule.UNKNOWN_STEP, task, problem(task), TEMPLATE)));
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
                                "Take lease is asynchronous, so that whoever starts a run is not told that it is"
                                        + " refused.",
                                "Clear 'Asynchronous before'.")
                        : use.breach(
                                Rule.ASYNC_BEFORE,
                                "The step runs in the transaction of what is before it, which is undone and done again"
                                        + " when the step cannot begin.",
                                "Set 'Asynchronous before'."));
    }

    static Stream<Breach> foreignCode(Contents contents) {
        return contents.all()
                .flatMap(diagram -> Stream.concat(
                        diagram.all(FlowElement.class)
                                .flatMap(element -> codeIn(element).map(what -> foreignCode(diagram, element, what))),
                        codeInExtensions(diagram.process())
                                .map(what -> foreignCode(diagram, diagram.process(), what))));
    }

    private static Breach foreignCode(Diagram diagram, BaseElement element, String what) {
        return diagram.breach(
                Rule.FOREIGN_CODE,
                element,
                "It runs %s, which leaves no transcript and heeds no lease.".formatted(what),
                "Use the step that does this, or ask for one.");
    }

    private static Stream<String> codeIn(FlowElement element) {
        Stream<String> own = Stream.empty();
        if (element instanceof ScriptTask) {
            own = Stream.of("a script");
        } else if (element instanceof SendTask || element instanceof BusinessRuleTask) {
            own = Stream.of("an implementation of its own");
        } else if (element instanceof EndEvent || element instanceof IntermediateThrowEvent) {
            own = element.getChildElementsByType(MessageEventDefinition.class).stream()
                    .filter(message -> Stream.of(
                                    message.getCamundaClass(),
                                    message.getCamundaDelegateExpression(),
                                    message.getCamundaExpression(),
                                    message.getCamundaType())
                            .anyMatch(set -> set != null))
                    .map(message -> "an implementation of its own");
        }
        Stream<String> conditions =
                Expressions.conditionsOf(element).filter(Expressions::isScript).map(condition -> "a script");
        return Stream.of(own, conditions, codeInExtensions(element))
                .flatMap(found -> found)
                .distinct();
    }

    private static Stream<String> codeInExtensions(BaseElement element) {
        return Stream.of(
                        ifExtended(element, CamundaExecutionListener.class, "a listener"),
                        ifExtended(element, CamundaTaskListener.class, "a listener"),
                        ifExtended(element, CamundaConnector.class, "a connector"),
                        Stream.concat(Diagram.inputs(element).values().stream(), Diagram.outputs(element).stream())
                                .filter(parameter -> !parameter
                                        .getChildElementsByType(CamundaScript.class)
                                        .isEmpty())
                                .map(parameter -> "a script"))
                .flatMap(found -> found);
    }

    private static Stream<String> ifExtended(
            BaseElement element, Class<? extends ModelElementInstance> type, String what) {
        return Diagram.extensions(element, type).limit(1).map(extension -> what);
    }
}
