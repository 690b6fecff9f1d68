package io.quiesce.run.reload;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.yaml.WatchedInventory;
import io.quiesce.record.audit.AuditLog;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.EventListener;
import org.springframework.stereotype.Component;

/** Polls the inventory file and the locks, logs what has changed, and tells the inventory's listeners. Thread-safe. */
@Component
public final class InventoryPoll {

    private static final Logger log = LoggerFactory.getLogger(InventoryPoll.class);
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A thread of its own, because the file may be on storage that a run has just shut down. */
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("inventory"));

    private final WatchedInventory file;
    private final InventoryInForce inForce;
    private final InventoryChanges changes;
    private final Set<Runnable> dueListeners = new LinkedHashSet<>();
    private Inventory.Entries announced;
    private List<PendingChange> loggedPending = List.of();
    private String loggedRefusal = "";
    private String loggedFailure = "";

    InventoryPoll(WatchedInventory file, InventoryInForce inForce, AuditLog audit) {
        this.file = file;
        this.inForce = inForce;
        this.changes = new InventoryChanges(file, audit);
        this.announced = inForce.inventory().entries();
    }

    @EventListener(ApplicationReadyEvent.class)
    void begin() {
        timer.scheduleWithFixedDelay(this::poll, PAUSE.toMillis(), PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Does not interrupt a poll: that would close the file of H2. */
    @EventListener(ContextClosedEvent.class)
    void end() {
        timer.shutdown();
    }

    /** A change of the file takes two polls. Never throws, since a scheduled task that throws is not run again. */
    public synchronized void poll() {
        boolean worked = attempt(this::reload) && attempt(changes::record);
        dueListeners.removeIf(this::attempt);
        if (worked && dueListeners.isEmpty()) {
            loggedFailure = "";
        }
    }

    private void reload() {
        file.poll();
        String refusal = file.refusal().map(Throwable::getMessage).orElse("");
        if (!refusal.isEmpty() && !refusal.equals(loggedRefusal)) {
            log.error("The last good inventory stays in force. {}", refusal);
        }
        loggedRefusal = refusal;
        inForce.catchUp();
        List<PendingChange> pending = inForce.pending();
        pending.stream()
                .filter(change -> !loggedPending.contains(change))
                .forEach(change -> log.info("{}", change.sentence()));
        loggedPending = pending;
        Inventory.Entries now = inForce.inventory().entries();
        if (!now.equals(announced)) {
            log.info(
                    "The inventory {} is read again. Added, changed or removed: {}",
                    file.file(),
                    InventoryChanges.changed(announced, now));
            announced = now;
            dueListeners.addAll(inForce.listeners());
        }
    }

    private boolean attempt(Runnable task) {
        try {
            task.run();
            return true;
        } catch (RuntimeException failed) {
            // the work package already logs a database outage once
            if (!timer.isShutdown()
                    && DatabaseTrouble.explain(failed).isEmpty()
                    && !failed.toString().equals(loggedFailure)) {
                loggedFailure = failed.toString();
                log.warn("reloading the inventory failed and will be retried", failed);
            }
            return false;
        }
    }
}
