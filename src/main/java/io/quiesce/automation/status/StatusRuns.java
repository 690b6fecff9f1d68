package io.quiesce.automation.status;

import io.quiesce.automation.status.StatusQueue.AfterRun;
import io.quiesce.automation.status.StatusQueue.Request;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.facts.ClusterState;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.runbooks.ReadOnlyStarts;
import java.time.Clock;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Starts the status runs that are due. Every engine does so. One transaction takes what is due and starts the run, so
 * neither a crash nor a second engine loses or doubles it.
 */
@Component
public final class StatusRuns {

    private static final Logger log = LoggerFactory.getLogger(StatusRuns.class);

    private final StatusQueue queue;
    private final ClusterStatus status;
    private final ReadOnlyStarts starts;
    private final ReadOnlyRuns runs;
    private final ClusterLocks locks;
    private final Inventory inventory;
    private final StatusSettings settings;
    private final ApplicationAvailability application;
    private final TransactionTemplate transaction;
    private final Clock clock;

    StatusRuns(
            StatusQueue queue,
            ClusterStatus status,
            ReadOnlyStarts starts,
            ReadOnlyRuns runs,
            ClusterLocks locks,
            Inventory inventory,
            StatusSettings settings,
            ApplicationAvailability application,
            TransactionTemplate transaction,
            Clock clock) {
        this.queue = queue;
        this.status = status;
        this.starts = starts;
        this.runs = runs;
        this.locks = locks;
        this.inventory = inventory;
        this.settings = settings;
        this.application = application;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** The ended runs and the request that one status run of a cluster will serve. */
    private record Due(String cluster, List<AfterRun> afterRuns, Optional<Request> request) {

        String person() {
            return request.map(Request::person).orElse(Starter.QUIESCE);
        }

        String reason() {
            return afterRuns.isEmpty()
                    ? "State of the cluster"
                    : "State after the run " + afterRuns.get(0).runId();
        }
    }

    @Scheduled(fixedDelay = 1_000)
    void poll() {
        // the runbooks are deployed by the time that the application accepts traffic
        if (application.getReadinessState() != ReadinessState.ACCEPTING_TRAFFIC) {
            return;
        }
        try {
            startWhatIsDue();
        } catch (RuntimeException e) {
            // run.execution already logs a database outage, once
            if (DatabaseTrouble.explain(e).isEmpty()) {
                throw e;
            }
        }
    }

    /**
     * Starts at most one status run per cluster. If one is in progress, new requests wait for the next, because its
     * results may predate them.
     */
    public synchronized void startWhatIsDue() {
        List<AfterRun> afterRuns = queue.findDueAfterRuns().stream()
                .filter(run -> !locks.runExists(run.runId()))
                .toList();
        List<Request> requests = queue.findRequests();
        Set<String> clusters = new LinkedHashSet<>();
        afterRuns.forEach(run -> clusters.add(run.cluster()));
        requests.forEach(request -> clusters.add(request.cluster()));
        if (clusters.isEmpty()) {
            return;
        }
        Set<String> busy = runs.findActive().stream()
                .filter(run -> run.kind() == ReadOnlyRun.Kind.STATUS)
                .map(run -> run.lock().cluster())
                .collect(Collectors.toSet());
        clusters.removeAll(busy);
        clusters.stream()
                .limit(Math.max(0, settings.atOnce() - busy.size()))
                .forEach(cluster -> start(new Due(
                        cluster,
                        afterRuns.stream()
                                .filter(run -> run.cluster().equals(cluster))
                                .toList(),
                        requests.stream()
                                .filter(request -> request.cluster().equals(cluster))
                                .findFirst())));
    }

    private void start(Due due) {
        Optional<Cluster> cluster = inventory.cluster(due.cluster());
        if (cluster.isEmpty()) {
            giveUp(due, "The cluster is no longer in the inventory.");
            return;
        }
        Optional<String> runbook = Stream.of(cluster.get().stack().statusRunbook(), Stack.GENERIC_STATUS)
                .filter(starts::isDeployed)
                .findFirst();
        if (runbook.isEmpty()) {
            giveUp(
                    due,
                    "The runbook %s is not deployed."
                            .formatted(cluster.get().stack().statusRunbook()));
            return;
        }
        try {
            ifTaken(
                    due,
                    taken ->
                            answerWith(taken, starts.status(runbook.get(), due.cluster(), due.reason(), due.person())));
        } catch (RuntimeException problem) {
            if (TransientErrors.isTransient(problem)) {
                throw problem;
            }
            String why = RequestRefused.findInCauses(problem)
                    .map(RequestRefused::getMessage)
                    .orElse(String.valueOf(problem.getMessage()));
            log.warn("the state of {} could not be checked: {}", due.cluster(), why);
            giveUp(due, "The status run could not be started. " + why);
        }
    }

    private void giveUp(Due due, String why) {
        ifTaken(due, taken -> {
            String noRun = UUID.randomUUID().toString();
            answerWith(taken, noRun);
            status.save(new ClusterState(
                    due.cluster(), noRun, clock.instant(), List.of(StatusResults.unknown(due.cluster(), why))));
        });
    }

    /** Runs the action with the runs that this engine has taken, unless another engine has taken everything. */
    private void ifTaken(Due due, Consumer<List<AfterRun>> action) {
        transaction.executeWithoutResult(any -> {
            List<AfterRun> taken = due.afterRuns().stream().filter(queue::take).toList();
            boolean isRequested = due.request().filter(queue::take).isPresent();
            if (isRequested || !taken.isEmpty()) {
                action.accept(taken);
            }
        });
    }

    private void answerWith(List<AfterRun> afterRuns, String statusRun) {
        afterRuns.forEach(run -> queue.assignStatusRun(run, statusRun));
    }
}
