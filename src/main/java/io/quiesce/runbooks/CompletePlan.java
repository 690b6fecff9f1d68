package io.quiesce.runbooks;

import io.quiesce.run.plan.PlanCompletion;
import io.quiesce.run.plan.StoredView;
import java.util.function.Supplier;
import org.camunda.bpm.engine.delegate.DelegateExecution;
import org.camunda.bpm.engine.delegate.ExecutionListener;
import org.camunda.spin.plugin.variable.SpinValues;

/**
 * Adds the check results to the plan and updates its hash when a run reaches an approval, before anybody can read the
 * task.
 */
record CompletePlan(Supplier<PlanCompletion> plans) implements ExecutionListener {

    @Override
    public void notify(DelegateExecution execution) {
        DelegateExecution root = execution.getProcessInstance();
        while (root.getSuperExecution() != null) {
            root = root.getSuperExecution().getProcessInstance();
        }
        String runId = root.getProcessInstanceId();
        plans.get().complete(runId).ifPresent(view -> publish(view, runId, execution));
    }

    /** Updates the plan's variables in this process and in each calling process, which has its own copies. */
    private static void publish(StoredView view, String runId, DelegateExecution execution) {
        String form = view.forForm(runId).toString();
        for (DelegateExecution scope = execution;
                scope != null;
                scope = scope.getProcessInstance().getSuperExecution()) {
            if (scope.hasVariable("planHash")) {
                scope.setVariable("planHash", view.hash());
                scope.setVariable("planView", SpinValues.jsonValue(form).create());
            }
        }
    }
}
