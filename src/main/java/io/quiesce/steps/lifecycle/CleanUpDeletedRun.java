package io.quiesce.steps.lifecycle;

import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.support.StackSupport;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Cleans up after a deleted run, records the state of its nodes and releases its cluster lock. No diagram uses this
 * step. Past the point of no return it stops nothing, and keeps the lock until an administrator has checked the
 * cluster.
 */
@Component
final class CleanUpDeletedRun implements Step {

    private final Step cleanUp;
    private final Step reportNodeStates;
    private final ClusterLocks locks;
    private final List<StackSupport> stacks;
    private final OutstandingItemRecorder outstandingItems;
    private final StillInEffect stillInEffect;

    CleanUpDeletedRun(
            @Qualifier("cleanUpRun") Step cleanUp,
            @Qualifier("reportNodeStates") Step reportNodeStates,
            ClusterLocks locks,
            List<StackSupport> stacks,
            OutstandingItemRecorder outstandingItems,
            StillInEffect stillInEffect) {
        this.stillInEffect = stillInEffect;
        this.cleanUp = cleanUp;
        this.reportNodeStates = reportNodeStates;
        this.locks = locks;
        this.stacks = stacks;
        this.outstandingItems = outstandingItems;
    }

    @Override
    public Outcome run(StepContext context) {
        String runId = context.runId();
        Optional<String> noWayBack = stacks.stream()
                .flatMap(stack -> stack.pointOfNoReturnOf(runId).stream())
                .findFirst();
        if (noWayBack.isPresent()) {
            locks.keepAsEffectUnknown(runId);
            String kept = ": nothing was stopped, and the cluster stays locked until an administrator has checked it.";
            context.note(noWayBack.get() + kept);
            return Outcome.done();
        }
        if (context.round() == 0) {
            context.note("Quiesce is stopping its remote commands and removing what it created.");
        }
        Outcome outcome = cleanUp.run(context);
        outstandingItems.onRunEnded(runId);
        if (outcome instanceof Outcome.Done) {
            reportNodeStates.run(context);
            stillInEffect.onRunEnded(runId);
            if (!locks.isEffectUnknown(runId)) {
                locks.release(runId);
            }
        }
        return outcome;
    }
}
