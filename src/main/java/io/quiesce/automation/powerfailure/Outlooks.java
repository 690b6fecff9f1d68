package io.quiesce.automation.powerfailure;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.automation.powerfailure.Outlook.ClusterPrediction;
import io.quiesce.automation.powerfailure.Outlook.Course;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.runbooks.ReadOnlyRunEndListener;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.steps.machines.HostWatch;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Regularly predicts what a power failure would do to each cluster or site that is approved in advance. Notifies people
 * when a further cluster would wait for an answer.
 */
@Component
public final class Outlooks implements ReadOnlyRunEndListener {

    private static final Duration EVERY = Duration.ofHours(1);
    private static final String REASON = "What would a power failure do now?";

    private final OutlookRows rows;
    private final Approvals approvals;
    private final ShutdownRuns shutdowns;
    private final ShutdownPredictor predictor;
    private final HostWatch watch;
    private final ClusterLocks locks;
    private final ReadOnlyStarts starts;
    private final Alarm alarm;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Outlooks(
            OutlookRows rows,
            Approvals approvals,
            ShutdownRuns shutdowns,
            ShutdownPredictor predictor,
            HostWatch watch,
            ClusterLocks locks,
            ReadOnlyStarts starts,
            Alarm alarm,
            TransactionTemplate transaction,
            Clock clock) {
        this.rows = rows;
        this.approvals = approvals;
        this.shutdowns = shutdowns;
        this.predictor = predictor;
        this.watch = watch;
        this.locks = locks;
        this.starts = starts;
        this.alarm = alarm;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Returns empty unless the cluster or site is approved in advance, and has been checked. */
    public Optional<Outlook> find(String name) {
        return rows.find(name).map(OutlookRows.Row::outlook);
    }

    /** Starts the first check that is due. One at a time is enough, and leaves the worker threads to other runs. */
    void startWhatIsDue() {
        Map<String, Approval> approved = new TreeMap<>();
        approvals.findOpen().stream()
                .filter(approval -> approval.approvedBy() != null)
                .forEach(approval -> approval.clusters()
                        .forEach(name -> approved.merge(
                                name,
                                approval,
                                (one, other) -> shutdowns
                                        .approval(name, clock.instant())
                                        .orElse(other))));
        Map<String, OutlookRows.Row> known =
                rows.findAll().stream().collect(Collectors.toMap(OutlookRows.Row::name, row -> row));
        known.keySet().stream().filter(name -> !approved.containsKey(name)).forEach(this::forget);
        if (known.values().stream().anyMatch(row -> locks.runExists(row.run()))) {
            return;
        }
        approved.entrySet().stream()
                .filter(each -> isDue(known.get(each.getKey()), each.getValue()) && !isInMaintenance(each.getKey()))
                .findFirst()
                .filter(each ->
                        rows.claim(each.getKey(), each.getValue().no(), Optional.ofNullable(known.get(each.getKey()))))
                .ifPresent(each -> check(each.getKey()));
    }

    private boolean isDue(OutlookRows.@Nullable Row row, Approval approval) {
        return row == null
                || row.approval() != approval.no()
                // an upgrade may have changed the rules that the shutdown must pass
                || row.startedAt().isBefore(watch.since())
                || !clock.instant().isBefore(row.startedAt().plus(EVERY));
    }

    private boolean isInMaintenance(String name) {
        return locks.findByCluster(name).isPresent()
                || shutdowns.clustersOf(name).stream()
                        .anyMatch(cluster -> locks.findByCluster(cluster.name()).isPresent());
    }

    private void forget(String name) {
        transaction.executeWithoutResult(status -> {
            if (rows.remove(name)) {
                inform(name, "It is no longer approved in advance.");
            }
        });
    }

    private void check(String name) {
        if (!shutdowns.clusters().contains(name)
                || shutdowns.approval(name, clock.instant()).isEmpty()) {
            save(
                    name,
                    List.of(new ClusterPrediction(name, Course.waits, "Its approval in advance is no longer valid.")));
        } else if (watch.areProvedOff(shutdowns.clustersOf(name), shutdowns.includesBackend(name))) {
            save(name, List.of(new ClusterPrediction(name, Course.off, "")));
        } else {
            plan(name);
        }
    }

    private void plan(String name) {
        try {
            transaction.executeWithoutResult(status -> rows.saveRun(
                    name,
                    starts.planOnly(
                            shutdowns.runbookOf(name),
                            shutdowns.variables(name, REASON, clock.instant()),
                            Starter.QUIESCE)));
        } catch (RuntimeException problem) {
            RequestRefused refusal = RequestRefused.findInCauses(problem).orElseThrow(() -> problem);
            save(
                    name,
                    List.of(new ClusterPrediction(
                            name, Course.waits, "The shutdown cannot be started. " + refusal.getMessage())));
        }
    }

    /**
     * Stores the result of our own check. Any other plan-only run, such as a scheduled one, may have found something
     * new, and therefore makes the next check due.
     */
    @Override
    public void onRunEnded(ReadOnlyRun run) {
        String name = run.lock().cluster();
        Optional<OutlookRows.Row> row = rows.find(name).filter(any -> run.kind() == ReadOnlyRun.Kind.PLAN_ONLY);
        if (row.isEmpty()) {
            return;
        }
        if (row.get().run().equals(run.id()) && run.answer() != null && !isInMaintenance(name)) {
            save(
                    name,
                    predictor.predict(run, approvals.find(row.get().approval()).orElseThrow()));
        } else if (run.answer() != null
                && (row.get().run().equals(run.id()) || !run.lock().person().equals(Starter.QUIESCE))) {
            rows.outdate(name);
        }
    }

    private void save(String name, List<ClusterPrediction> found) {
        Outlook now = new Outlook(clock.instant(), found);
        transaction.executeWithoutResult(status -> {
            List<ClusterPrediction> worse =
                    now.worseThan(rows.find(name).map(OutlookRows.Row::fates).orElse(List.of()));
            rows.save(name, now);
            if (!worse.isEmpty()) {
                inform(name, worse.stream().map(ClusterPrediction::sentence).collect(Collectors.joining(" ")));
            }
        });
    }

    private void inform(String name, String detail) {
        alarm.inform(
                UUID.randomUUID().toString(),
                "",
                name,
                "If the power failed now, the shutdown would wait for an answer",
                Finding.abridged(detail));
    }
}
