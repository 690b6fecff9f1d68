package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.Pauses;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Runs after a run is aborted or abandoned. Also names the steps whose effects remain, such as a flag they set. */
@Described(
        name = "Clean up",
        keywords = {"abort", "abandon"},
        text = "Stops what the run still does on the nodes, except a patch, and removes what it created there: "
                + "snapshots, job directories, test files. The run names what cannot be removed. If a "
                + "change may still be running, the cluster stays locked until an administrator has "
                + "checked it.",
        changes = NodeScope.CLUSTER,
        raisesStepFailed = false)
@Component
record CleanUpRun(CleanUp cleanUp, ClusterLocks locks, ChildRunControl childRunControl) implements Step {

    static final int TRIES = 3;
    static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    @Override
    public Outcome run(Run run) {
        List<ChildRun> active = childRunControl.abortAll(run);
        if (!active.isEmpty()) {
            if (run.round() == 0) {
                active.forEach(child -> run.note(
                        "The run %s on %s is aborted too, unless it is past its point of no return. Waiting for it to end."
                                .formatted(child.id(), child.cluster())));
            }
            return Outcome.again(Pauses.after(run.waited(), PAUSE, MAX_PAUSE));
        }
        CleanUpReport report = cleanUp.run(run);
        if (!report.goingOff().isEmpty()) {
            return waitFor(report.goingOff(), run);
        }
        if (!report.left().isEmpty() && run.round() < TRIES - 1) {
            return Outcome.again(PAUSE);
        }
        report.done().forEach(run::note);
        report.left().forEach(sentence -> run.note("Left behind: " + sentence));
        describeRemainingChanges(run).ifPresent(run::note);
        if (!report.unknown().isEmpty()) {
            locks.keepAsEffectUnknown(run.id());
            run.note(
                    "Commands of this run on %s may still be running: the cluster stays locked until an administrator has checked it."
                            .formatted(String.join(", ", report.unknown())));
        }
        return Outcome.done();
    }

    private Optional<String> describeRemainingChanges(Run run) {
        Optional<List<DrawnRow>> rows =
                run.findPlan().map(kept -> kept.document().rows());
        return RemainingChanges.sentence(
                rows.orElse(List.of()), run.transcript().findChangeLines());
    }

    /** A shutdown cannot be cancelled. Waiting keeps the next run from finding nodes that are about to go down. */
    private Outcome waitFor(List<String> goingOff, Run run) {
        if (run.round() == 0) {
            run.note("This run has just sent a shutdown to %s, which cannot be cancelled. Waiting for it to complete."
                    .formatted(String.join(", ", goingOff)));
        }
        return Outcome.again(Pauses.after(run.waited(), PAUSE, MAX_PAUSE));
    }

    @Override
    public boolean handlesOrphanedJobs() {
        return true;
    }
}
