package io.quiesce.steps.drawn;

import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.step.StepContext;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.steps.support.DrawnDisruption;
import io.quiesce.steps.support.RunValues;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Passes a hopeless wait on to the reboot that follows it, which polls it again and refuses to go on. Only the question
 * of the reboot lets a person put the node back into service. Thread-safe.
 */
@Component
final class FailedDrains {

    /** No placeholder can have this name. */
    private static final String KEY = "failed drain";

    private final DeployedDiagram diagrams;
    private final SentSteps steps;
    private final RunValues values;

    FailedDrains(DeployedDiagram diagrams, SentSteps steps, RunValues values) {
        this.diagrams = diagrams;
        this.steps = steps;
        this.values = values;
    }

    /** Returns false if the wait must ask by itself, because something other than a reboot may depend on it. */
    boolean passOn(StepContext context) {
        List<String> path = steps.pathOf(context.workId());
        boolean isPassedOn =
                DrawnDisruption.leadsToReboot(path, diagrams.of(context.runId()).acts());
        if (isPassedOn) {
            values.keep(context.runId(), KEY, path);
        }
        return isPassedOn;
    }

    /** Returns the wait that was passed on and has not ended since. */
    Optional<DrawnAct> find(String runId) {
        List<String> path = values.kept(runId, KEY);
        return path.isEmpty()
                ? Optional.empty()
                : diagrams.of(runId).acts().stream()
                        .filter(act -> act.path().equals(path))
                        .findFirst();
    }

    void close(String runId) {
        values.keep(runId, KEY, List.of());
    }
}
