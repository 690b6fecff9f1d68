package io.quiesce.automation.status;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Schedule.PlanOnly;
import io.quiesce.inventory.Timing;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.runbooks.ReadOnlyStarts;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Starts the runs that the inventory's schedules have made due. Every engine does so, and the database decides which
 * one starts a run. An entry stays due while its last run is active or its cluster is locked. It then runs once,
 * however many scheduled times it has missed, including those while no engine was running.
 */
@Component
public final class Scheduler {

    private final Inventory inventory;
    private final ScheduleRows rows;
    private final ReadOnlyStarts starts;
    private final ReadOnlyRuns runs;
    private final ReadinessAnswers answers;
    private final ScheduleSettings settings;
    private final ApplicationAvailability application;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final ZoneId zone;
    private final MaintenanceWindows windows;
    private final ClusterStatus status;

    Scheduler(
            Inventory inventory,
            ScheduleRows rows,
            ReadOnlyStarts starts,
            ReadOnlyRuns runs,
            ReadinessAnswers answers,
            ScheduleSettings settings,
            ApplicationAvailability application,
            TransactionTemplate transaction,
            Clock clock,
            ZoneId zone,
            MaintenanceWindows windows,
            ClusterStatus status) {
        this.inventory = inventory;
        this.rows = rows;
        this.starts = starts;
        this.runs = runs;
        this.answers = answers;
        this.settings = settings;
        this.application = application;
        this.transaction = transaction;
        this.clock = clock;
        this.zone = zone;
        this.windows = windows;
        this.status = status;
    }

    /** @param start starts the run. Its argument claims the entry, and returns false if another engine was faster */
    private record Entry(ScheduleKey subject, Timing timing, Consumer<BooleanSupplier> start) {}

    @Scheduled(initialDelay = 5_000, fixedDelay = 5_000)
    void poll() {
        // the runbooks are deployed by the time that the application accepts traffic
        if (!settings.enabled() || application.getReadinessState() != ReadinessState.ACCEPTING_TRAFFIC) {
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

    /** Starts the due entries, the longest overdue first, as far as the limit of active runs allows. */
    public void startWhatIsDue() {
        windows.startWhatIsDue();
        answers.removeOrphans();
        List<Entry> entries = entries();
        if (entries.isEmpty()) {
            return;
        }
        Instant now = clock.instant();
        Map<ScheduleKey, Instant> last = lastTimes(entries, now);
        Function<Entry, Instant> dueAt = entry -> entry.timing().next(last.getOrDefault(entry.subject(), now), zone);
        entries.stream()
                .filter(entry -> !dueAt.apply(entry).isAfter(now))
                .sorted(Comparator.comparing(dueAt))
                .filter(entry -> !answers.isInMaintenance(entry.subject().cluster()))
                .forEach(entry -> entry.start()
                        .accept(() -> rows.claim(entry.subject(), last.getOrDefault(entry.subject(), now), now)));
    }

    private List<Entry> entries() {
        List<Entry> entries = new ArrayList<>();
        for (Cluster cluster : inventory.clustersAndSites()) {
            cluster.schedule().state().ifPresent(timing -> entries.add(state(cluster, timing)));
            cluster.schedule().readiness().forEach(entry -> entries.add(readiness(cluster, entry)));
        }
        return entries;
    }

    /** The requests for a cluster's state share one run, so they cannot pile up. */
    private Entry state(Cluster cluster, Timing timing) {
        return new Entry(
                new ScheduleKey(cluster.name(), cluster.stack().statusRunbook(), ""),
                timing,
                claim -> ifClaimed(claim, () -> status.request(cluster.name(), Starter.SCHEDULE)));
    }

    private Entry readiness(Cluster cluster, PlanOnly entry) {
        Map<String, String> variables = new HashMap<>(entry.variables());
        variables.put("cluster", cluster.name());
        variables.put("reason", "Scheduled readiness check");
        if (!entry.node().isEmpty()) {
            variables.put("node", entry.node());
        }
        ScheduleKey scheduleKey = ScheduleKey.of(cluster, entry);
        return new Entry(scheduleKey, entry.timing(), claim -> startPlanOnly(scheduleKey, variables, claim));
    }

    private void startPlanOnly(ScheduleKey scheduleKey, Map<String, String> variables, BooleanSupplier claim) {
        List<ScheduleKey> active = runs.findActive().stream()
                .filter(run -> run.kind() == ReadOnlyRun.Kind.PLAN_ONLY && run.routine())
                .map(ScheduleKey::of)
                .toList();
        if (active.size() >= settings.atOnce() || active.contains(scheduleKey)) {
            return;
        }
        try {
            ifClaimed(claim, () -> starts.planOnly(scheduleKey.runbook(), variables, Starter.SCHEDULE));
        } catch (RuntimeException problem) {
            String why = whyNotStarted(problem);
            ifClaimed(claim, () -> answers.startFailed(scheduleKey, why));
        }
    }

    /** Rethrows a problem that passes, so that the entry stays due. */
    static String whyNotStarted(RuntimeException problem) {
        if (TransientErrors.isTransient(problem)) {
            throw problem;
        }
        return "The run could not be started. "
                + RequestRefused.findInCauses(problem)
                        .map(RequestRefused::getMessage)
                        .orElse(String.valueOf(problem.getMessage()));
    }

    private void ifClaimed(BooleanSupplier claim, Runnable action) {
        transaction.executeWithoutResult(any -> {
            if (claim.getAsBoolean()) {
                action.run();
            }
        });
    }

    /** A new entry with an interval is due at once. One with a cron line waits for its time. */
    private Map<ScheduleKey, Instant> lastTimes(List<Entry> entries, Instant now) {
        Map<ScheduleKey, Instant> known = rows.findAll();
        List<Entry> added = entries.stream()
                .filter(entry -> !known.containsKey(entry.subject()))
                .toList();
        added.forEach(entry -> rows.add(entry.subject(), entry.timing() instanceof Timing.Every ? Instant.EPOCH : now));
        return added.isEmpty() ? known : rows.findAll();
    }
}
