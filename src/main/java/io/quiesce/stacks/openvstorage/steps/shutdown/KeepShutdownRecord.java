package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.run.gate.PlanCheck;
import io.quiesce.run.step.Described;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.JavaDelegate;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.springframework.stereotype.Component;

/** Saves the roles, services and known problems for the restart. Must run before the first node is powered off. */
@Described(
        name = "Save shutdown record",
        text = "Records what ran where, from the approved plan, for the restart. It sends no command.",
        raisesStepFailed = false,
        plan = true)
@Component
record KeepShutdownRecord(PlanCheck plans, ShutdownRecords records) implements JavaDelegate {

    @Override
    public void execute(DelegateExecution execution) {
        String runId = ((ExecutionEntity) execution).getRootProcessInstanceId();
        ShutdownPreflightResult preflightResult = plans.requireApproved(runId, ShutdownPreflightResult.class);
        records.change(
                runId,
                record -> record.withCluster(
                                preflightResult.roles(), preflightResult.services(), preflightResult.known())
                        .withLeftOut(preflightResult.plan().leftOut()));
    }
}
