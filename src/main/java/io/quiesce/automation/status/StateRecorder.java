package io.quiesce.automation.status;

import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lease.CheckResults;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.LockTaken;
import io.quiesce.run.lease.ReadOnlyRun;
import io.quiesce.runbooks.readonly.ReadOnlyRunOver;
import io.quiesce.runbooks.readonly.ReadOnlyStarts;
import io.quiesce.steps.clusterstate.AbsentHosts;
import io.quiesce.steps.clusterstate.RebootCensus;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Queues a status run to follow each run that takes the cluster lock. Stores the results of each ended status run as
 * the cluster's state.
 */
@Component
final class StateRecorder implements LockTaken, ReadOnlyRunOver {

    private final StatusQueue queue;
    private final ClusterStatus status;
    private final CheckResults results;
    private final ReadOnlyStarts starts;
    private final Inventory inventory;
    private final StatusSettings settings;
    private final RebootCensus reboots;
    private final AbsentHosts absent;

    StateRecorder(
            StatusQueue queue,
            ClusterStatus status,
            CheckResults results,
            ReadOnlyStarts starts,
            Inventory inventory,
            StatusSettings settings,
            RebootCensus reboots,
            AbsentHosts absent) {
        this.absent = absent;
        this.queue = queue;
        this.status = status;
        this.results = results;
        this.starts = starts;
        this.inventory = inventory;
        this.settings = settings;
        this.reboots = reboots;
    }

    @Override
    public void taken(Lease lease) {
        if (settings.afterRuns()) {
            queue.await(new StatusQueue.AfterRun(lease.cluster(), lease.runId()));
        }
    }

    @Override
    public void over(ReadOnlyRun run) {
        if (run.kind() != ReadOnlyRun.Kind.STATUS) {
            return;
        }
        String cluster = run.lease().cluster();
        List<CheckResult> checks = StatusResults.ofRun(cluster, results.of(run.id()), run.why());
        if (run.lease().runbook().equals(Stack.GENERIC_STATUS)) {
            String own = inventory
                    .cluster(cluster)
                    .map(its -> its.stack().statusRunbook())
                    .orElse("for its stack");
            checks = StatusResults.ofGenericRun(cluster, checks, own);
        }
        checks = StatusResults.withRemediesThat(remedy -> starts.isDeployed(remedy.runbook()), checks);
        ClusterState found = new ClusterState(cluster, run.id(), run.lease().takenAt(), checks);
        ClusterState state = absent.foundShutDown(run.id()) ? found.asShutDown() : found;
        status.keep(reboots.of(run.id()).map(state::with).orElse(state));
    }
}
