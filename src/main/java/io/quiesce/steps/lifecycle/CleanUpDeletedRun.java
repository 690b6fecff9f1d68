package io.quiesce.steps.lifecycle;

import io.quiesce.core.basics.Starter;
import io.quiesce.record.transcript.AbortedRuns;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.support.StackSupport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/**
 * Cleans up after a deleted run, records the state of its nodes and releases its cluster lock. No diagram uses this
 * step. Past the point of no return it stops nothing, and keeps the lock until an administrator has checked the
 * cluster. After an upgrade has ended the run, it sends nothing at all.
 */
@Component
record CleanUpDeletedRun(
        @Qualifier("cleanUpRun") Step cleanUp,
        @Qualifier("reportNodeStates") Step reportNodeStates,
        ClusterLocks locks,
        List<StackSupport> stacks,
        OutstandingItemRecorder outstandingItems,
        StillInEffect stillInEffect,
        AbortedRuns aborted,
        Transcript transcript,
        ChildRunControl children)
        implements Step {

    @Override
    public Outcome run(Run run) {
        Optional<String> noWayBack = stacks.stream()
                .flatMap(stack -> stack.pointOfNoReturnOf(run.id()).stream())
                .findFirst();
        if (aborted.find(run.id())
                .filter(abort -> abort.person().equals(Starter.UPGRADE))
                .isPresent()) {
            return endUntouched(run, noWayBack);
        }
        if (noWayBack.isPresent()) {
            locks.keepAsEffectUnknown(run.id());
            String kept = ": nothing was stopped, and the cluster stays locked until an administrator has checked it.";
            run.note(noWayBack.get() + kept);
            return Outcome.done();
        }
        if (run.round() == 0) {
            run.note("Quiesce is stopping its remote commands and removing what it created.");
        }
        Outcome outcome = cleanUp.run(run);
        outstandingItems.onRunEnded(run.id());
        if (outcome instanceof Outcome.Done) {
            reportNodeStates.run(run);
            stillInEffect.onRunEnded(run.id());
            if (!locks.isEffectUnknown(run.id())) {
                locks.release(run.id());
            }
        }
        return outcome;
    }

    /** Records what the run has left, and sends nothing. */
    private Outcome endUntouched(Run run, Optional<String> noWayBack) {
        if (!children.abortAll(run).isEmpty()) {
            return Outcome.again(CleanUpRun.PAUSE);
        }
        outstandingItems.onRunEnded(run.id());
        stillInEffect.onRunEnded(run.id());
        Optional<String> doubt = noWayBack.or(() -> findDoubt(run.lock()));
        if (doubt.isPresent()) {
            locks.keepAsEffectUnknown(run.id());
            run.note(doubt.get() + ": the cluster stays locked until an administrator has checked it.");
        } else {
            locks.release(run.id());
        }
        return Outcome.done();
    }

    private Optional<String> findDoubt(ClusterLock lock) {
        String runId = lock.runId();
        if (transcript.forRun(runId).pointOfNoReturn().isPresent()
                || !transcript.forRun(runId).powerOffRequests().isEmpty()) {
            return Optional.of("The run was past its point of no return");
        }
        Set<String> busy = new TreeSet<>(stillInEffect.findBusyNodes(lock));
        transcript.forRun(runId).findNodesWithOpenJobs().forEach(target -> busy.add(target.node()));
        return busy.isEmpty()
                ? Optional.empty()
                : Optional.of("Commands of this run on %s may still be running".formatted(String.join(", ", busy)));
    }
}
