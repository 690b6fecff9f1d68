package io.quiesce.remote.ssh;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Queues the job directories to remove, per endpoint. A job is added ("forgotten") once its outcome is stored. */
final class JobRemovalQueue {

    // this many ids of the maximum length fit into a command line several times over
    private static final int MAX_BATCH_SIZE = 100;

    /**
     * Ids to remove with one command. Finish each batch with {@link JobRemovalQueue#markSent} or
     * {@link JobRemovalQueue#putBack}.
     */
    record Batch(Endpoint endpoint, Set<String> ids, boolean sudo) {}

    // the first and the longest back-off for a node that could not be reached
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);

    private static final class PendingRemovals {
        private final Set<String> ids = new LinkedHashSet<>();
        private final boolean sudo;
        private Duration pause = Duration.ZERO;
        private long pausedAt;

        PendingRemovals(boolean sudo) {
            this.sudo = sudo;
        }

        boolean isDue(long now) {
            return !ids.isEmpty() && now - pausedAt >= pause.toNanos();
        }

        void pause(long now) {
            Duration doubled = pause.isZero() ? FIRST_PAUSE : pause.multipliedBy(2);
            pause = doubled.compareTo(MAX_PAUSE) > 0 ? MAX_PAUSE : doubled;
            pausedAt = now;
        }
    }

    private final Map<Endpoint, PendingRemovals> waiting = new HashMap<>();
    private final List<Batch> onTheWay = new ArrayList<>();

    synchronized void add(Endpoint endpoint, String id, boolean sudo) {
        waiting.computeIfAbsent(endpoint, e -> new PendingRemovals(sudo)).ids.add(id);
    }

    /** Returns the endpoints that have pending removals and whose back-off has passed. */
    synchronized List<Endpoint> due(long now) {
        return waiting.entrySet().stream()
                .filter(entry -> entry.getValue().isDue(now))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the endpoints that have pending removals. */
    synchronized List<Endpoint> all() {
        return waiting.entrySet().stream()
                .filter(entry -> !entry.getValue().ids.isEmpty())
                .map(Map.Entry::getKey)
                .toList();
    }

    synchronized Batch take(Endpoint endpoint) {
        Set<String> taken = new LinkedHashSet<>();
        PendingRemovals here = waiting.get(endpoint);
        if (here != null) {
            here.ids.stream().limit(MAX_BATCH_SIZE).forEach(taken::add);
            here.ids.removeAll(taken);
        }
        Batch batch = new Batch(endpoint, taken, here != null && here.sudo);
        onTheWay.add(batch);
        return batch;
    }

    /**
     * Like {@link #take(Endpoint)}, for a batch that is sent with the command that starts {@code id}. Blocks while a
     * removal of this id is in flight, because that removal would delete the new directory.
     */
    synchronized Batch take(Endpoint endpoint, String id) throws InterruptedException {
        while (onTheWay.stream()
                .anyMatch(batch ->
                        batch.endpoint().equals(endpoint) && batch.ids().contains(id))) {
            wait();
        }
        PendingRemovals here = waiting.get(endpoint);
        boolean forgotten = here != null && here.ids.remove(id);
        Batch batch = take(endpoint);
        if (forgotten) {
            batch.ids().add(id);
        }
        return batch;
    }

    /** Records that the batch was sent, and resets the back-off. */
    synchronized void markSent(Batch batch) {
        end(batch);
        PendingRemovals here = waiting.get(batch.endpoint());
        if (here != null) {
            here.pause = Duration.ZERO;
        }
    }

    /** Queues an unsent batch again and backs off. Does nothing if {@link #markSent} was called for the batch. */
    synchronized void putBack(Batch batch, long now) {
        if (!end(batch)) {
            return;
        }
        batch.ids().forEach(id -> add(batch.endpoint(), id, batch.sudo()));
        PendingRemovals here = waiting.get(batch.endpoint());
        if (here != null) {
            here.pause(now);
        }
    }

    /** Returns whether the batch was still in flight. */
    private synchronized boolean end(Batch batch) {
        notifyAll();
        return onTheWay.removeIf(b -> b == batch);
    }

    /** Drops the pending ids with this prefix. Called after a stop, which normally removes their directories. */
    synchronized void drop(Endpoint endpoint, String idPrefix) {
        PendingRemovals here = waiting.get(endpoint);
        if (here != null) {
            here.ids.removeIf(id -> id.startsWith(idPrefix));
        }
    }
}
