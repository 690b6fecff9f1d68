package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.NodeScope;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.DrawnRow;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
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
final class CleanUpRun implements Step {

    static final int TRIES = 3;
    static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(15);

    private final CleanUp cleanUp;
    private final Plans plans;
    private final ClusterLocks locks;
    private final Transcript transcript;
    private final ChildRunControl childRunControl;

    CleanUpRun(
            CleanUp cleanUp, Plans plans, ClusterLocks locks, Transcript transcript, ChildRunControl childRunControl) {
        this.cleanUp = cleanUp;
        this.plans = plans;
        this.locks = locks;
        this.childRunControl = childRunControl;
        this.transcript = transcript;
    }

    @Override
    public Outcome run(StepContext context) {
        String runId = context.runId();
        List<ChildRun> active = childRunControl.abortAll(context);
        if (!active.isEmpty()) {
            if (context.round() == 0) {
                active.forEach(child -> context.note(
                        "The run %s on %s is aborted too, unless it is past its point of no return. Waiting for it to end."
                                .formatted(child.id(), child.cluster())));
            }
            return Outcome.again(Pauses.after(context.waited(), PAUSE, MAX_PAUSE));
        }
        CleanUpReport report = cleanUp.run(context);
        if (!report.goingOff().isEmpty()) {
            return waitFor(report.goingOff(), context);
        }
        if (!report.left().isEmpty() && context.round() < TRIES - 1) {
            return Outcome.again(PAUSE);
        }
        report.done().forEach(context::note);
        report.left().forEach(sentence -> context.note("Left behind: " + sentence));
        describeRemainingChanges(runId).ifPresent(context::note);
        if (!report.unknown().isEmpty()) {
            locks.keepAsEffectUnknown(runId);
            context.note(
                    "Commands of this run on %s may still be running: the cluster stays locked until an administrator has checked it."
                            .formatted(String.join(", ", report.unknown())));
        }
        return Outcome.done();
    }

    private Optional<String> describeRemainingChanges(String runId) {
        Optional<List<DrawnRow>> rows =
                plans.find(runId).map(kept -> kept.document().rows());
        return RemainingChanges.sentence(rows.orElse(List.of()), transcript.findChangeLines(runId));
    }

    /** A shutdown cannot be cancelled. Waiting keeps the next run from finding nodes that are about to go down. */
    private Outcome waitFor(List<String> goingOff, StepContext context) {
        if (context.round() == 0) {
            context.note(
                    "This run has just sent a shutdown to %s, which cannot be cancelled. Waiting for it to complete."
                            .formatted(String.join(", ", goingOff)));
        }
        return Outcome.again(Pauses.after(context.waited(), PAUSE, MAX_PAUSE));
    }

    @Override
    public boolean handlesOrphanedJobs() {
        return true;
    }
}
