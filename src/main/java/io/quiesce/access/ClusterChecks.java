package io.quiesce.access;

import io.quiesce.inventory.ClusterRight;
import io.quiesce.run.lock.ApprovalRules;
import io.quiesce.run.lock.ClusterRules;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.camunda.bpm.engine.delegate.DelegateTask;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.jspecify.annotations.Nullable;

/**
 * Applies the groups of the approval rules wherever the engine checks a permission, whichever interface has called it.
 * It restricts tasks, the deletion of runs and {@link #CHANGES_ANY_RUN}; reads and starts are not checked here. It
 * implements the engine's checker as a proxy, since that has a method for each of about a hundred operations.
 */
final class ClusterChecks implements InvocationHandler {

    static final String DELETE_RUN = "checkDeleteProcessInstance";

    /**
     * The checks for messages, signals, variables, modifications, jobs, batches and cascading deletions. These
     * operations can bypass any single cluster right, and many affect several runs. Of our roles, only administrators
     * may use them.
     */
    static final Pattern CHANGES_ANY_RUN = Pattern.compile("check(Update(Retries)?(ProcessInstance|Job)"
            + "|MigrateProcessInstance|CreateBatch|DeleteDeployment|DeleteProcessDefinition).*");

    private final Supplier<ClusterRules> rules;
    private final Supplier<Optional<List<String>>> callersGroups;

    /** @param callersGroups empty while the engine checks no permissions */
    ClusterChecks(Supplier<ClusterRules> rules, Supplier<Optional<List<String>>> callersGroups) {
        this.rules = rules;
        this.callersGroups = callersGroups;
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
            throws ReflectiveOperationException {
        if (method.getDeclaringClass() == Object.class) {
            return method.invoke(this, arguments);
        }
        if (!method.getName().startsWith("checkRead")) {
            callersGroups
                    .get()
                    .filter(any -> rules.get().namesGroups())
                    .ifPresent(groups -> check(method.getName(), arguments == null ? null : arguments[0], groups));
        }
        return null;
    }

    private void check(String operation, @Nullable Object subject, List<String> groups) {
        if (subject instanceof DelegateTask task && task.getExecution() instanceof ProcessInstance token) {
            require(ClusterRight.ANSWER, token.getRootProcessInstanceId(), groups);
        } else if (operation.equals(DELETE_RUN) && subject instanceof ProcessInstance run) {
            require(ClusterRight.ABORT, run.getRootProcessInstanceId(), groups);
        } else if (CHANGES_ANY_RUN.matcher(operation).matches()) {
            ApprovalRules all = rules.get().findCombined();
            for (ClusterRight right : ClusterRight.values()) {
                all.refusal(right, groups).ifPresent(why -> {
                    throw new ReservedRightException("This needs every right on every cluster. " + why, "");
                });
            }
        }
    }

    private void require(ClusterRight right, String runId, List<String> groups) {
        rules.get().findByRun(runId).refusal(right, groups).ifPresent(why -> {
            throw new ReservedRightException(why, runId);
        });
    }
}
