package io.quiesce.web.control;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.runbooks.deploy.CustomStartFields;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.camunda.bpm.engine.RuntimeService;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Starts a runbook for a {@link StartButton}. */
@Component
public final class NextRunStarter {

    private final ClusterLocks locks;
    private final CustomStartFields further;
    private final RuntimeService runtime;

    NextRunStarter(ClusterLocks locks, CustomStartFields further, RuntimeService runtime) {
        this.locks = locks;
        this.further = further;
        this.runtime = runtime;
    }

    /** Returns the run that this button has started already, so that a second click leads there. */
    public Optional<String> findStartedRun(StartButton button, String cluster) {
        return locks.findByCluster(cluster)
                .filter(lock -> lock.runbook().equals(button.runbook()))
                .filter(lock -> button.node().equals(lock.settings().getOrDefault(NodeSelector.NODE, "")))
                .map(ClusterLock::runId);
    }

    /** Whether the runbook asks for more than {@link #startValues} gives. */
    public boolean needsForm(StartButton button) {
        return further.areAskedBy(button.runbook());
    }

    public static Map<String, Object> startValues(StartButton button, String cluster, String reason) {
        Map<String, Object> variables = new TreeMap<>(Map.of("cluster", cluster, "reason", reason));
        if (!button.node().isEmpty()) {
            variables.put(NodeSelector.NODE, button.node());
        }
        return variables;
    }

    public String start(String runbook, Map<String, ? extends @Nullable Object> variables) {
        try {
            return runtime.startProcessInstanceByKey(runbook, new HashMap<>(variables))
                    .getId();
        } catch (RuntimeException e) {
            throw RequestRefused.findInCauses(e)
                    .map(refusal -> (RuntimeException) RequestRefused.notNow(String.valueOf(refusal.getMessage()))
                            .asRecorded())
                    .orElse(e);
        }
    }
}
