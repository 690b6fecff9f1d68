package io.quiesce.web.control;

import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.web.visitor.Privilege;
import io.quiesce.web.visitor.Visitor;
import java.util.HashMap;
import java.util.Map;
import org.camunda.bpm.engine.RuntimeService;
import org.springframework.stereotype.Component;

/** Starts a plan-only run for an operator or an editor. Editors have no right in the engine to start anything. */
@Component
public final class PlanOnlyStarter {

    private final ClusterPrivileges privileges;
    private final ReadOnlyStarts starts;
    private final RuntimeService runtime;

    PlanOnlyStarter(ClusterPrivileges privileges, ReadOnlyStarts starts, RuntimeService runtime) {
        this.privileges = privileges;
        this.starts = starts;
        this.runtime = runtime;
    }

    /** Returns the id of the run. Its first step refuses a visitor whom the cluster's rules exclude. */
    public String start(Visitor visitor, String runbook, String cluster, Map<String, Object> variables) {
        if (privileges.neededToPlan(visitor, cluster) == Privilege.PLAN_AS_EDITOR) {
            return starts.planOnlyForEditor(runbook, variables, visitor.person());
        }
        Map<String, Object> all = new HashMap<>(variables);
        all.put(ReadOnlyStarts.PLAN_ONLY, true);
        return runtime.startProcessInstanceByKey(runbook, all).getId();
    }
}
