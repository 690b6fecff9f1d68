package io.quiesce.steps.power;

import static io.quiesce.steps.support.StepFailureReason.NO_EFFECT;
import static io.quiesce.steps.support.StepFailureReason.PATCH_KILLED;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.DecisionScope;
import io.quiesce.remote.hosts.RunningJob;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.questions.DecisionRule;
import io.quiesce.steps.applications.PatchResults;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.springframework.stereotype.Component;

/** The only way in which Quiesce ends a patch: one person has chosen it, and another has confirmed it. Thread-safe. */
@Component
record PatchKill(OpenChanges changes, ClusterLocks locks) implements DecisionRule {

    private static final String KILL = "kill";
    private static final String SKIPPING = "These nodes are not rebooted, and may be half patched.";

    /**
     * Kills the patches that two people have chosen to kill. The step then fails, so that they can repair the node
     * before it is patched again. Returns empty if no such patch runs any more.
     */
    Optional<Outcome> ifConfirmed(Run run, String step) {
        NodeProblems problems = new NodeProblems();
        for (OpenChange patch : givenUp(run)) {
            Target target = new Target(run.clusterName(), patch.node());
            if (hasEnded(run, target, patch)) {
                continue;
            }
            run.runner().stop(target, patch.name());
            if (hasEnded(run, target, patch)) {
                PatchResults.ended(run, patch.node(), patch.name(), OptionalInt.empty());
                problems.add(
                        target,
                        PATCH_KILLED,
                        "the patch was killed, and packages may be half installed. Repair them; a retry patches again");
            } else {
                problems.add(target, NO_EFFECT, "the patch may still be running after the attempt to kill it");
            }
        }
        return problems.outcome(step, SKIPPING, failure -> failure);
    }

    /** A decision covers the nodes that it named, and no patch that began later. */
    private List<OpenChange> givenUp(Run run) {
        return run.decisions().findConfirmed(KILL).stream()
                .flatMap(decision -> patches(run.id(), decision.scope()).stream()
                        .filter(patch -> patch.since().isBefore(decision.at())))
                .map(OpenChanges.Entry::change)
                .toList();
    }

    private List<OpenChanges.Entry> patches(String runId, DecisionScope scope) {
        return changes.entries(locks.requireByRun(runId).cluster()).stream()
                .filter(entry -> entry.runId().equals(runId)
                        && entry.change().is(OpenChange.PATCH)
                        && scope.objects().contains(entry.change().node()))
                .toList();
    }

    private static boolean hasEnded(Run run, Target target, OpenChange patch) {
        return RunningJob.isRunning(target, patch.name(), run.runner()).equals(new Reading.Read<>(false));
    }

    @Override
    public String task() {
        return "Task_ResolveFailure";
    }

    @Override
    public void check(String runId, String choice, DecisionScope scope) {
        if (choice.equals(KILL)
                && RebootNodes.PHASE.contains(scope.step())
                && patches(runId, scope).isEmpty()) {
            throw RequestRefused.wrong("No patch of this run is running on these nodes.");
        }
    }
}
