package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Contents;
import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import java.util.stream.Stream;
import org.camunda.bpm.model.bpmn.instance.ServiceTask;

/** Checks that a diagram runs only known steps, each with the right setting of "Asynchronous before". */
final class StepRules {

    private static final String TEMPLATE = "Apply the template of a step to it.";

    private StepRules() {}

    static Stream<Violation> unknownStep(Contents contents) {
        return contents.elements(ServiceTask.class).stream()
                .filter(task -> contents.step(task.element()).isEmpty())
                .map(task -> task.violation(Rule.UNKNOWN_STEP, problem(task.element()), TEMPLATE));
    }

    private static String problem(ServiceTask task) {
        return Diagram.bean(task)
                .map("There is no step named '%s'."::formatted)
                .orElseGet(() -> task.getCamundaDelegateExpression() == null
                        ? "The task names no step."
                        : "The task's delegate expression is '%s', expected ${name} with the name of a step."
                                .formatted(task.getCamundaDelegateExpression()));
    }

    static Stream<Violation> asyncBefore(Contents contents) {
        return contents.stepTasks()
                .filter(use ->
                        use.task().isCamundaAsyncBefore() == use.step().bean().equals(Contents.LOCK_STEP))
                .map(use -> use.task().isCamundaAsyncBefore()
                        ? use.violation(
                                Rule.ASYNC_BEFORE,
                                "Lock cluster is asynchronous, so the person who starts a run would not see a refusal.",
                                "Clear 'Asynchronous before'.")
                        : use.violation(
                                Rule.ASYNC_BEFORE,
                                "The step shares a transaction with the previous element, which"
                                        + " is rolled back and repeated if the step cannot start.",
                                "Set 'Asynchronous before'."));
    }
}
