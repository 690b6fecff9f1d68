package io.quiesce.run.execution;

import io.quiesce.run.execution.WorkRows.WorkRound;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Holds the {@link ActiveWorkItem}s of this engine, and keeps them in step with the rows that it owns. Thread-safe. */
@Component
final class ActiveWork {

    private static final Logger log = LoggerFactory.getLogger(ActiveWork.class);

    private final WorkRows rows;
    private final WorkSettings settings;
    private final Presence presence;
    private final JobLocks jobLocks;
    private final Map<String, ActiveWorkItem> flights = new ConcurrentHashMap<>();

    ActiveWork(WorkRows rows, WorkSettings settings, Presence presence, JobLocks jobLocks) {
        this.rows = rows;
        this.settings = settings;
        this.presence = presence;
        this.jobLocks = jobLocks;
    }

    /** Returns false if the same work is in flight already. */
    boolean add(ActiveWorkItem activeWorkItem) {
        return flights.putIfAbsent(activeWorkItem.id(), activeWorkItem) == null;
    }

    void remove(String id) {
        flights.remove(id);
    }

    void cancel(String id) {
        ActiveWorkItem activeWorkItem = flights.get(id);
        if (activeWorkItem != null) {
            activeWorkItem.cancel();
        }
    }

    void cancelAll() {
        flights.values().forEach(ActiveWorkItem::cancel);
    }

    boolean exist() {
        return !flights.isEmpty();
    }

    boolean outnumberThreads() {
        return flights.size() > settings.steps();
    }

    /** Claims the work item for this engine. Returns false if it cannot begin now; the next poll tries again. */
    boolean claim(String id) {
        // work begun while this engine may not send commands would only fail
        return presence.maySendChanges() && !mustWait(id) && rows.claim(id);
    }

    /**
     * Whether other work of the run, on any engine, must end first. A step waits for cancelled work, whose thread may
     * need a moment to stop. Work outside the diagram, such as a clean-up, waits for all running work.
     */
    private boolean mustWait(String id) {
        return rows.find(id)
                .filter(item -> isBlockedHere(item) || rows.isBlockedElsewhere(item, settings.takeOver()))
                .isPresent();
    }

    private boolean isBlockedHere(WorkItem item) {
        return flights.values().stream()
                .anyMatch(other -> other.worksFor(item.runId()) && (!item.movesToken() || other.isCancelled()));
    }

    /** Cancels the work whose rows this engine no longer owns, and requeues the rows that no engine is working on. */
    void reconcile() {
        List<String> begun = flights.values().stream()
                .filter(ActiveWorkItem::hasBegun)
                .map(ActiveWorkItem::id)
                .toList();
        rows.findLost(begun).forEach(this::cancel);
        int requeued = giveBack();
        if (requeued > 0) {
            log.warn("Resuming {} steps that this engine left unfinished", requeued);
        }
        if (presence.mayDeclareOthersDead()) {
            takeOver();
        }
    }

    /** Releases the rows that this engine owns but is not working on. Returns how many it requeued. */
    int giveBack() {
        int requeued = 0;
        // read the rows first: work is in flight from before its row is claimed until after it ends
        for (WorkRound running : rows.runningHere()) {
            if (!flights.containsKey(running.id()) && rows.requeue(running)) {
                requeued++;
            }
        }
        for (String cancelled : rows.cancelledHere()) {
            if (!flights.containsKey(cancelled)) {
                rows.releaseCancelled(cancelled);
            }
        }
        return requeued;
    }

    private void takeOver() {
        int taken = rows.takeOver(settings.takeOver());
        if (taken > 0) {
            log.warn("Taking over {} steps from a stopped engine", taken);
        }
        int freed = jobLocks.takeOver();
        if (freed > 0) {
            log.warn("Unlocked {} jobs of a stopped engine", freed);
        }
    }
}
