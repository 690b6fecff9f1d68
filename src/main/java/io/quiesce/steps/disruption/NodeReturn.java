package io.quiesce.steps.disruption;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.steps.machines.RebootDetector;
import io.quiesce.steps.support.DrawnDisruption;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/**
 * Decides whether a run returns drained nodes to service by itself when the cluster cannot spare them. The cluster may
 * need those very nodes, and a person may take hours to answer. Thread-safe.
 */
@Component
record NodeReturn(DeployedDiagram diagrams, SentSteps steps, NodeReboots reboots, RebootDetector boots) {

    /** False if a person must be asked first, or if the run has changed nothing that it could put back. */
    boolean isDue(Run run, List<String> nodes) {
        List<DrawnAction> actions = diagrams.readForRun(run.id()).actions();
        List<String> path = steps.pathOf(run.workId());
        Set<List<String>> changed = steps.findByRun(run.id()).changed();
        return actions.stream()
                        .anyMatch(step ->
                                step.path().equals(path) && step.hasReturn() && !isHalfDrained(step, actions, changed))
                && actions.stream()
                        .anyMatch(step ->
                                changed.contains(step.path()) && !step.bean().equals(SharedSteps.DOWNLOAD_PATCHES))
                && !hasDoubtfulPatch(run)
                && reboots.findByRuns(List.of(run.id())).stream().noneMatch(NodeReboot::wasRequested)
                && !boots.hasRebootedUnexpectedly(run, nodes);
    }

    /** The way back from a refused drain assumes that its command was never sent. That is not so if it has failed and is retried. */
    private static boolean isHalfDrained(DrawnAction refusing, List<DrawnAction> actions, Set<List<String>> changed) {
        return !DrawnDisruption.followsDrain(refusing)
                && !refusing.bean().equals(SharedSteps.STOP_AGAIN)
                && actions.stream()
                        .anyMatch(action -> changed.contains(action.path())
                                && action.property(DrawnDisruption.REPEAT_AFTER_PATCH)
                                        .isPresent());
    }

    /** The return is for all nodes of the run. A person's skip at the patch may have accepted new packages of the stack. */
    private boolean hasDoubtfulPatch(Run run) {
        List<String> own = Optional.ofNullable(run.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .orElse(run.cluster().nodeNames());
        return run.openChanges().all().stream()
                        .filter(change -> own.contains(change.node()))
                        .anyMatch(change -> change.isRunningCommand() || change.is(OpenChange.FAILED_PATCH))
                || !run.decisions().skipped(Set.of(SharedSteps.PATCH_HOSTS)).isEmpty();
    }
}
