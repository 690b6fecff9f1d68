package io.quiesce.runbooks.questions;

import io.quiesce.record.transcript.ForceToConfirm;
import io.quiesce.record.transcript.ForcefulDecision;
import io.quiesce.record.transcript.Question;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.Variables;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.camunda.spin.plugin.variable.SpinValues;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Overrides a task's variables with the values stored in the database. <i>Confirm force</i> gets the first person's
 * decision, and ignores the process variables of the same names, because an administrator can change those. A question
 * about a drain gets the whole list, of which the variable holds only the beginning. An approval gets the stored plan.
 */
@Component
public final class TaskVariableOverrides {

    /** The variable that the form of the task shows. */
    static final String FORCE = "force";

    private final ForceToConfirm kept;
    private final DecisionScopes scopes;
    private final PlanAtApproval plan;
    private final ClusterLocks locks;

    TaskVariableOverrides(ForceToConfirm kept, DecisionScopes scopes, PlanAtApproval plan, ClusterLocks locks) {
        this.kept = kept;
        this.scopes = scopes;
        this.plan = plan;
        this.locks = locks;
    }

    /** Returns the values that override variables, by name. */
    public Map<String, TypedValue> overridesAt(String taskId, CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        if (task == null || task.getExecutionId() == null) {
            return Map.of();
        }
        if (AskedQuestion.identify(task) != Question.CONFIRM_FORCE) {
            Map<String, TypedValue> stored = new TreeMap<>();
            plan.variable(task).ifPresent(view -> stored.put(PlanAtApproval.VARIABLE, json(view.toString())));
            scopes.uncutDrain(task).ifPresent(drain -> stored.put("drain", json(drain.toString())));
            return stored;
        }
        String runId = TaskRun.runId(task);
        Map<String, TypedValue> overrides = new TreeMap<>();
        locks.findByRun(runId)
                .map(ClusterLock::cluster)
                .ifPresent(cluster -> overrides.put("cluster", Variables.stringValue(cluster)));
        text(task).ifPresent(text -> overrides.put(FORCE, json(text)));
        return overrides;
    }

    private static TypedValue json(String text) {
        return SpinValues.jsonValue(text).create();
    }

    /**
     * Puts values in the place of variables.
     *
     * @param names the variables that were asked for; null for all
     */
    public static VariableMap overridden(
            VariableMap variables, @Nullable Collection<String> names, Map<String, TypedValue> overrides) {
        overrides.forEach((name, value) -> {
            if (names == null || names.contains(name)) {
                variables.putValueTyped(name, value);
            }
        });
        return variables;
    }

    /** Returns the JSON that the second person reads; empty if nobody has asked for force. */
    Optional<String> text(TaskEntity task) {
        return kept.findByTask(TaskRun.runId(task), task.getId()).map(ForcefulDecision::text);
    }
}
