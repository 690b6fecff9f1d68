package io.quiesce.steps.drawn;

import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Defers a drain that cannot succeed to the patch or reboot step that follows it. That step polls the drain again and
 * fails, because only its question lets a person put the node back into service. Thread-safe.
 */
@Component
final class FailedDrains {

    /** A key in {@link RunValues}. Its space keeps it apart from placeholder names. */
    private static final String KEY = "failed drain";

    private final DeployedDiagram diagrams;
    private final SentSteps steps;
    private final RunValues values;

    FailedDrains(DeployedDiagram diagrams, SentSteps steps, RunValues values) {
        this.diagrams = diagrams;
        this.steps = steps;
        this.values = values;
    }

    /**
     * Defers the failure if the next step is always a patch or reboot. Otherwise returns false, and the wait must ask a
     * person itself, because other steps may depend on it.
     */
    boolean deferToReboot(StepContext context) {
        List<String> path = steps.pathOf(context.workId());
        boolean isPassedOn = DrawnDisruption.leadsToReboot(
                path, diagrams.readForRun(context.runId()).actions());
        if (isPassedOn) {
            values.save(context.runId(), KEY, path);
        }
        return isPassedOn;
    }

    /** Returns the deferred wait, unless it has finished since. */
    Optional<DrawnAction> find(String runId) {
        List<String> path = values.find(runId, KEY);
        return path.isEmpty()
                ? Optional.empty()
                : diagrams.readForRun(runId).actions().stream()
                        .filter(action -> action.path().equals(path))
                        .findFirst();
    }

    void close(String runId) {
        values.save(runId, KEY, List.of());
    }
}
