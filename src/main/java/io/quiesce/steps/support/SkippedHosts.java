package io.quiesce.steps.support;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Absence;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.runbooks.rules.model.DrawnAction;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.stereotype.Component;

/** The hosts that did not come up, and that people chose to go on without. Later steps leave them out. Thread-safe. */
@Component
public final class SkippedHosts implements DecisionRule {

    private final DeployedDiagram diagrams;
    private final Transcript transcript;
    private final StoredAbsences participants;

    public SkippedHosts(DeployedDiagram diagrams, Transcript transcript, StoredAbsences participants) {
        this.diagrams = diagrams;
        this.transcript = transcript;
        this.participants = participants;
    }

    /** Returns the targets that were not skipped, which may be none. */
    public static List<Target> without(Set<String> skipped, List<Target> targets) {
        return targets.stream()
                .filter(target -> !skipped.contains(target.node()))
                .toList();
    }

    /** For a step that needs an answer from one of the targets. If all were skipped it has to try them anyway. */
    public static List<Target> candidates(Set<String> skipped, List<Target> targets) {
        List<Target> others = without(skipped, targets);
        return others.isEmpty() ? targets : others;
    }

    /**
     * Whether the diagram may stop or reboot hosts after its power-on. A host that was skipped there may have come up
     * since, so the checks before a shutdown must still include it.
     */
    static boolean mayShutDownLater(List<DrawnAction> actions) {
        boolean hasSwitchedOn = false;
        for (DrawnAction action : actions) {
            hasSwitchedOn |= action.bean().equals(SharedSteps.SWITCH_ON_HOSTS);
            boolean stops = Set.of(SharedSteps.SHUT_DOWN_HOSTS, SharedSteps.REBOOT_HOSTS, SharedSteps.HALT_APPLICATIONS)
                    .contains(action.bean());
            if (stops && (hasSwitchedOn || !action.placement().repeats().isEmpty())) {
                return true;
            }
        }
        return !hasSwitchedOn;
    }

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void decidedAlone(String runId, String choice, DecisionScope scope) {
        if (choice.equals(Decision.SKIP)
                && participants.meaningOfSkip(scope.step()) == Absence.SKIPPED_AT_POWER_ON
                && !scope.objects().isEmpty()
                && !mayShutDownLater(diagrams.readForRun(runId).actions())) {
            transcript.note(
                    runId,
                    "The run continues without %s, also in its later commands, checks, waits and application starts."
                            .formatted(Naming.all(List.copyOf(new TreeSet<>(scope.objects())))));
        }
    }
}
