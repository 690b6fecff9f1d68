package io.quiesce.automation.status;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLockListener;
import io.quiesce.run.lock.Memory;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.runbooks.ReadOnlyRunEndListener;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.steps.finalcheck.AbsentHosts;
import io.quiesce.steps.finalcheck.RebootCensus;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Queues a status run to follow each run that takes the cluster lock. Stores the results of each ended status run as
 * the cluster's state.
 */
@Component
final class StateRecorder implements ClusterLockListener, ReadOnlyRunEndListener {

    private final StatusQueue queue;
    private final ClusterStatus status;
    private final ReadOnlyStarts starts;
    private final Inventory inventory;
    private final StatusSettings settings;
    private final Memos memos;

    StateRecorder(
            StatusQueue queue,
            ClusterStatus status,
            ReadOnlyStarts starts,
            Inventory inventory,
            StatusSettings settings,
            Memos memos) {

        this.queue = queue;
        this.status = status;
        this.starts = starts;
        this.inventory = inventory;
        this.settings = settings;
        this.memos = memos;
    }

    @Override
    public void taken(ClusterLock lock) {
        if (settings.afterRuns()) {
            queue.enqueue(new StatusQueue.AfterRun(lock.cluster(), lock.runId()));
        }
    }

    @Override
    public void onRunEnded(ReadOnlyRun run) {
        if (run.kind() != ReadOnlyRun.Kind.STATUS) {
            return;
        }
        String cluster = run.lock().cluster();
        List<CheckResult> checks = StatusResults.withUnknownIfIncomplete(
                cluster, memos.forRun(run.id()).checks().results(), run.why());
        if (run.lock().runbook().equals(Stack.GENERIC_STATUS)) {
            String own = inventory
                    .cluster(cluster)
                    .map(its -> its.stack().statusRunbook())
                    .orElse("for its stack");
            checks = StatusResults.withStorageUnchecked(cluster, checks, own);
        }
        checks = StatusResults.withRemediesThat(remedy -> starts.isDeployed(remedy.runbook()), checks);
        ClusterState found = new ClusterState(cluster, run.id(), run.lock().takenAt(), checks);
        Memory memory = memos.forRun(run.id());
        ClusterState state = AbsentHosts.foundShutDown(memory) ? found.asShutDown() : found;
        status.save(RebootCensus.find(memory).map(state::with).orElse(state));
    }
}
