package io.quiesce.runbooks.rules;

import io.quiesce.runbooks.rules.model.Diagram;
import io.quiesce.runbooks.rules.model.Rule;
import io.quiesce.runbooks.rules.model.Violation;
import org.camunda.bpm.model.bpmn.instance.FlowNode;
import org.camunda.bpm.model.bpmn.instance.StartEvent;
import org.camunda.bpm.model.bpmn.instance.UserTask;
import org.jspecify.annotations.Nullable;

/** A user task or a start event, with the attributes by which it names its form. */
record FormUse(
        Diagram diagram,
        FlowNode node,
        @Nullable String ref,
        @Nullable String binding,
        @Nullable String key) {

    static FormUse of(Diagram diagram, FlowNode node) {
        if (node instanceof UserTask task) {
            return new FormUse(
                    diagram, task, task.getCamundaFormRef(), task.getCamundaFormRefBinding(), task.getCamundaFormKey());
        }
        StartEvent start = (StartEvent) node;
        return new FormUse(
                diagram, start, start.getCamundaFormRef(), start.getCamundaFormRefBinding(), start.getCamundaFormKey());
    }

    Violation violation(Rule rule, String problem, String remedy) {
        return diagram.violation(rule, node, problem, remedy);
    }
}
