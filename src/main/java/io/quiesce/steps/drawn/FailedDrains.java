package io.quiesce.steps.drawn;

import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.support.DrawnDisruption;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Defers a drain that cannot succeed to the patch or reboot step that follows it. That step polls the drain again and
 * fails, because only its question lets a person put the node back into service. Thread-safe.
 */
@Component
record FailedDrains(DeployedDiagram diagrams, SentSteps steps) {

    private static final Memo<List<String>> DEFERRED = Memo.ofNames("failed drain");

    /**
     * Defers the failure if the next step is always a patch or reboot. Otherwise returns false, and the wait must ask a
     * person itself, because other steps may depend on it.
     */
    boolean deferToReboot(Run run) {
        List<String> path = steps.pathOf(run.workId());
        boolean isPassedOn = DrawnDisruption.leadsToReboot(
                path, diagrams.readForRun(run.id()).actions());
        if (isPassedOn) {
            run.memory().set(DEFERRED, path);
        }
        return isPassedOn;
    }

    /** Returns the deferred wait, unless it has finished since. */
    Optional<DrawnAction> find(Run run) {
        List<String> path = run.memory().get(DEFERRED);
        return path.isEmpty()
                ? Optional.empty()
                : diagrams.readForRun(run.id()).actions().stream()
                        .filter(action -> action.path().equals(path))
                        .findFirst();
    }

    void close(Run run) {
        run.memory().set(DEFERRED, List.of());
    }
}
