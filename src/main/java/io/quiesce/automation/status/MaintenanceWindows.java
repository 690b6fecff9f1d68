package io.quiesce.automation.status;

import io.quiesce.automation.notifications.Alarm;
import io.quiesce.automation.status.WindowRows.Row;
import io.quiesce.core.api.NextWindow;
import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.MaintenanceWindow;
import io.quiesce.inventory.MaintenanceWindow.Opening;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.steps.planning.LateStart;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Starts an ordinary run for each occurrence of the inventory's maintenance windows, and tells which comes next. Every
 * engine does so, and the database decides which one starts a run. Thread-safe.
 */
@Component
public record MaintenanceWindows(
        Inventory inventory,
        WindowRows rows,
        ReadOnlyStarts starts,
        LateStart waiting,
        Holds holds,
        Alarm alarm,
        TransactionTemplate transaction,
        Clock clock) {

    /** How long a run that is started within its window waits, and how long engines may differ in their inventory. */
    private static final Duration LEEWAY = Duration.ofMinutes(1);

    private record Entry(String cluster, MaintenanceWindow window) {}

    /** Returns the next window of each cluster and site that has one. One whose run has begun or ended is past. */
    public Map<String, NextWindow> findNext() {
        Instant now = clock.instant();
        Map<String, Entry> entries = entries();
        Map<String, Row> known = entries.isEmpty() ? Map.of() : rows.findAll();
        Map<String, NextWindow> next = new HashMap<>();
        entries.forEach((digest, entry) -> next.merge(
                entry.cluster(),
                next(entry.window(), known.getOrDefault(digest, new Row(digest, now, "")), now),
                BinaryOperator.minBy(Comparator.comparing(NextWindow::from))));
        return next;
    }

    private NextWindow next(MaintenanceWindow window, Row row, Instant now) {
        Optional<WaitingRun> run = waiting.findWaiting(row.runId());
        Opening opening = run.map(its -> new Opening(its.notBefore(), its.missedAt()))
                .orElseGet(() -> window.openings(row.closesAt(), TimeFormat.zone())
                        .filter(each -> each.until().isAfter(now))
                        .findFirst()
                        .orElseThrow());
        return new NextWindow(
                window.runbook(),
                window.reason(),
                opening.from(),
                opening.until(),
                run.isPresent() ? row.runId() : null);
    }

    void startWhatIsDue() {
        Instant now = clock.instant();
        Map<String, Entry> entries = entries();
        Map<String, Row> known = rows.findAll();
        entries.keySet().stream().filter(digest -> !known.containsKey(digest)).forEach(digest -> rows.add(digest, now));
        rows.findAll()
                .forEach((digest, row) -> Optional.ofNullable(entries.get(digest))
                        .ifPresentOrElse(entry -> startIfDue(entry, row, now), () -> forget(row, now)));
    }

    private Map<String, Entry> entries() {
        Map<String, Entry> entries = new HashMap<>();
        for (Cluster cluster : inventory.clustersAndSites()) {
            cluster.schedule()
                    .windows()
                    .forEach(window -> entries.put(window.digest(cluster.name()), new Entry(cluster.name(), window)));
        }
        return entries;
    }

    /** Nobody is asked while the cluster is on hold, nor before the previous occurrence has closed. */
    private void startIfDue(Entry entry, Row row, Instant now) {
        Stream<Opening> openings = entry.window().openings(row.closesAt(), TimeFormat.zone());
        List<Opening> due = openings.takeWhile(
                        each -> !each.from().minus(entry.window().askBefore()).isAfter(now))
                .toList();
        if (due.isEmpty() || now.isBefore(row.closesAt())) {
            return;
        }
        Instant earliest = now.plus(LEEWAY).truncatedTo(ChronoUnit.SECONDS);
        Optional<String> hold =
                Optional.ofNullable(holds.findAll().get(entry.cluster())).map(Hold::refusal);
        List<Opening> closed =
                due.stream().filter(each -> !each.until().isAfter(earliest)).toList();
        if (!closed.isEmpty()) {
            reportMissed(entry, row, closed.getLast(), hold.orElse("No engine followed the schedule at that time."));
        } else if (hold.isEmpty()) {
            start(entry, row, due.getFirst(), earliest);
        }
    }

    private void start(Entry entry, Row row, Opening opening, Instant earliest) {
        MaintenanceWindow window = entry.window();
        Map<String, Object> variables = new HashMap<>(window.variables());
        variables.put("cluster", entry.cluster());
        variables.put("reason", window.reason());
        variables.put(
                WaitingRun.NOT_BEFORE,
                Collections.max(List.of(opening.from(), earliest)).toString());
        variables.put("notAfter", opening.until().toString());
        if (!window.node().isEmpty()) {
            variables.put("node", window.node());
        }
        try {
            ifClaimed(
                    row,
                    opening,
                    () -> rows.saveRun(row.entry(), starts.start(window.runbook(), variables, Starter.SCHEDULE)));
        } catch (RuntimeException problem) {
            reportMissed(entry, row, opening, Scheduler.whyNotStarted(problem));
        }
    }

    private void reportMissed(Entry entry, Row row, Opening opening, String why) {
        ifClaimed(
                row,
                opening,
                () -> alarm.inform(
                        UUID.randomUUID().toString(),
                        "",
                        entry.cluster(),
                        "The window of %s is left out".formatted(TimeFormat.text(opening.from())),
                        "%s (%s): %s Nothing was changed."
                                .formatted(
                                        entry.window().reason(), entry.window().runbook(), why)));
    }

    private void ifClaimed(Row row, Opening opening, Runnable action) {
        transaction.executeWithoutResult(_ -> {
            if (rows.claim(row, opening.until())) {
                action.run();
            }
        });
    }

    /** The row stays until its occurrence has closed, so that an engine with the old inventory starts no second run. */
    private void forget(Row row, Instant now) {
        Optional<WaitingRun> run = waiting.findWaiting(row.runId());
        if (run.filter(its -> its.lock().takenAt().plus(LEEWAY).isBefore(now)).isPresent()) {
            waiting.endAsMissed(row.runId(), _ -> "Its window was changed in the inventory, or removed.");
        } else if (row.closesAt().plus(LEEWAY).isBefore(now)) {
            rows.remove(row.entry());
        }
    }
}
