package io.quiesce.steps.finalcheck;

import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.core.facts.StepKind;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.execution.SentSteps;
import io.quiesce.run.execution.SentSteps.EndedStep;
import io.quiesce.run.lock.NodeReboot;
import io.quiesce.run.lock.NodeReboots;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Finds the changes that a run's plan promised without a condition, and that the run has not made. Thread-safe. */
@Component
record PlannedChanges(SentSteps steps, Decisions decisions, NodeReboots reboots, OutstandingItems outstandingItems) {

    /**
     * Returns the names of those that were neither found unnecessary nor left out by a decision. An editor's command
     * whose failure the diagram tolerates is only recorded as left out.
     *
     * @param admitsGaps whether the end says that something is left. Otherwise a decision covers only its own phase
     */
    List<String> findMissing(String runId, List<DrawnAction> actions, boolean admitsGaps) {
        List<EndedStep> ended = steps.findEnded(runId);
        Map<Boolean, Set<List<String>>> byFailure = ended.stream()
                .collect(Collectors.partitioningBy(
                        EndedStep::hasFailed, Collectors.mapping(EndedStep::path, Collectors.toSet())));
        List<DrawnAction> missing = actions.stream()
                .filter(PlannedChanges::isPromised)
                .filter(action -> !byFailure.getOrDefault(false, Set.of()).contains(action.path()))
                .collect(Collectors.toCollection(ArrayList::new));
        if (missing.isEmpty() || needsNoReboot(runId, ended)) {
            return List.of();
        }
        for (Decision decision : decisions.findByRun(runId)) {
            if (decision.overrides() || decision.is("abandon")) {
                List<String> phase = admitsGaps ? List.of() : steps.callsToTask(runId, decision.taskId());
                missing.removeIf(action -> Collections.indexOfSubList(action.path(), phase) == 0);
            }
        }
        List<DrawnAction> tolerated = missing.stream()
                .filter(action -> action.step().sendsCommand()
                        && byFailure.getOrDefault(true, Set.of()).contains(action.path()))
                .toList();
        outstandingItems.save(runId, OutstandingKind.STEPS, namesOf(tolerated));
        missing.removeAll(tolerated);
        return namesOf(missing);
    }

    private static boolean isPromised(DrawnAction action) {
        return action.spec().kind() == StepKind.change
                && action.stage() == DrawnAction.Stage.LATER
                && action.placement().when().isEmpty()
                && !action.placement().exceptional();
    }

    /** A plan does not list the question whether a reboot is due as a condition of the later steps. */
    private boolean needsNoReboot(String runId, List<EndedStep> ended) {
        return ended.stream().anyMatch(step -> step.bean().equals("askIfRebootIsDue"))
                && reboots.findByRuns(List.of(runId)).stream()
                        .allMatch(reboot -> reboot.state() == NodeReboot.State.NOT_NEEDED);
    }

    private static List<String> namesOf(List<DrawnAction> actions) {
        return actions.stream().map(DrawnAction::name).distinct().toList();
    }
}
