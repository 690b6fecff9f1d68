package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.run.step.VariableRole;
import io.quiesce.stacks.openvstorage.plan.NodeToPowerOff;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import java.util.List;
import java.util.Objects;
import org.camunda.bpm.engine.delegate.BpmnError;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.springframework.stereotype.Component;

@Described(
        name = "Select nodes",
        text = "Takes the chosen nodes from the approved plan; those that are off already are left out. It sends no"
                + " command.",
        parts = PowerOffSelection.class,
        inOrder = "group",
        owes = "powerOffNodes",
        doneWhen = "!nodesLeft",
        sets =
                @Described.Sets(
                        name = "nodesLeft",
                        roles = VariableRole.REQUESTS_ROUND,
                        text = "true if a node is left to power off"))
@Component
record SelectNodes(PlanCheck plans, ShutdownRecords records) implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        String runId = ((ExecutionEntity) execution).getRootProcessInstanceId();
        try {
            ShutdownRecord record = records.findByRun(runId);
            List<NodeToPowerOff> selected = PowerOffSelection.select(
                    plans.requireApproved(runId, ShutdownPreflightResult.class).plan(),
                    Objects.toString(execution.getVariable("group"), ""),
                    Objects.toString(execution.getVariable("position"), ""));
            execution.setVariable("nodesLeft", selected.stream().anyMatch(node -> !record.isStopped(node.node())));
        } catch (StepRefusedException refused) {
            throw new BpmnError(Failure.CODE, String.valueOf(refused.getMessage()));
        }
    }
}
