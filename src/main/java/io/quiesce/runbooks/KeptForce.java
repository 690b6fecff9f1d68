package io.quiesce.runbooks;

import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.transcript.ForceToConfirm;
import io.quiesce.transcript.ForcefulDecision;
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
 * Supplies <i>Confirm force</i> with the first person's decision as stored in the database. The task ignores the
 * process variables of the same names, because an administrator can change those.
 */
@Component
final class KeptForce {

    /** The variable that the form of the task shows. */
    static final String FORCE = "force";

    private final ForceToConfirm kept;
    private final Leases leases;

    KeptForce(ForceToConfirm kept, Leases leases) {
        this.kept = kept;
        this.leases = leases;
    }

    /** Returns the values that override variables, by name; empty unless the task is <i>Confirm force</i>. */
    Map<String, TypedValue> overridesAt(String taskId, CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        if (task == null || !AskedQuestion.CONFIRM_FORCE.equals(AskedQuestion.of(task))) {
            return Map.of();
        }
        String rootId = TaskRun.of(task);
        Map<String, TypedValue> overrides = new TreeMap<>();
        leases.ofRunIfAny(rootId)
                .map(Lease::cluster)
                .ifPresent(cluster -> overrides.put("cluster", Variables.stringValue(cluster)));
        text(rootId)
                .ifPresent(
                        text -> overrides.put(FORCE, SpinValues.jsonValue(text).create()));
        return overrides;
    }

    /**
     * Puts values in the place of variables.
     *
     * @param names the variables that were asked for; null for all
     */
    static VariableMap overridden(
            VariableMap variables, @Nullable Collection<String> names, Map<String, TypedValue> overrides) {
        overrides.forEach((name, value) -> {
            if (names == null || names.contains(name)) {
                variables.putValueTyped(name, value);
            }
        });
        return variables;
    }

    /** Returns the JSON that the second person reads; empty for a request by an earlier release, which stored none. */
    Optional<String> text(String rootId) {
        return kept.of(rootId).map(ForcefulDecision::text).filter(text -> !text.isEmpty());
    }
}
