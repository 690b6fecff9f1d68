package io.quiesce.web.live;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.basics.Json;
import io.quiesce.core.database.DatabaseTrouble;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter.SseEventBuilder;

/**
 * Sends each change of a run to its subscribers as a server-sent event. The event is {@code run} with a
 * {@link LiveRun}, or {@code trouble} with a sentence while the run cannot be read.
 *
 * <p>One poll per second serves all subscribers of a run; a run without subscribers is not polled. A subscriber with a
 * slow connection gets only the latest event and does not delay the others. Thread-safe.
 */
@Component
public final class RunFeed implements SmartLifecycle {

    /** How many commands an event carries. Clients request older ones separately. */
    public static final int COMMANDS = 20;

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    /** The keep-alive interval, in polls. A proxy would close a connection that stays silent for long. */
    private static final int POLLS_PER_KEEP_ALIVE = 15;

    /** The lifetime of a stream. The browser then reconnects by itself and is authenticated again. */
    private static final Duration MAX_DURATION = Duration.ofMinutes(5);

    private static final Logger log = LoggerFactory.getLogger(RunFeed.class);

    private final RunReader reader;
    private final Map<String, WatchedRun> watched = new ConcurrentHashMap<>();
    private final ScheduledExecutorService poller =
            Executors.newSingleThreadScheduledExecutor(DaemonThreads.named("run-feed-look"));
    private final Executor senders = Executors.newCachedThreadPool(DaemonThreads.named("run-feed-send"));
    private final AtomicLong pollCount = new AtomicLong();
    private volatile boolean open;

    RunFeed(RunReader reader) {
        this.reader = reader;
    }

    /** A run's subscribers and the JSON last sent to them. Setting {@code lastSent} to null forces a resend. */
    private static final class WatchedRun {

        final Set<FeedSubscriber> subscribers = ConcurrentHashMap.newKeySet();
        volatile @Nullable String lastSent;
    }

    /** Opens an event stream for a run; empty if there is no such run. */
    public Optional<SseEmitter> follow(String runId) {
        return readFirstEvent(runId).map(live -> {
            SseEmitter emitter = new SseEmitter(MAX_DURATION.toMillis());
            FeedSubscriber subscriber = new FeedSubscriber(runId, emitter);
            subscriber.enqueue(event("run", Json.write(live)));
            if (open && live.mayChange()) {
                join(subscriber);
            } else {
                subscriber.end();
            }
            return emitter;
        });
    }

    /** Streams open together after a restart. Side by side, their reads would take all database connections from the pages. */
    private synchronized Optional<LiveRun> readFirstEvent(String runId) {
        return reader.read(runId, COMMANDS, null);
    }

    private void join(FeedSubscriber subscriber) {
        watched.compute(subscriber.runId, (id, known) -> {
            WatchedRun run = known == null ? new WatchedRun() : known;
            run.subscribers.add(subscriber);
            // force a resend: the run may have changed since this subscriber's first event
            run.lastSent = null;
            return run;
        });
        subscriber.emitter.onCompletion(() -> leave(subscriber));
        subscriber.emitter.onTimeout(subscriber.emitter::complete);
        subscriber.emitter.onError(broken -> leave(subscriber));
        // stop() may have missed a subscriber that joined at the same moment
        if (!open) {
            subscriber.end();
        }
    }

    private void leave(FeedSubscriber subscriber) {
        subscriber.gone.set(true);
        watched.computeIfPresent(subscriber.runId, (id, run) -> {
            run.subscribers.remove(subscriber);
            return run.subscribers.isEmpty() ? null : run;
        });
    }

    private void pollAll() {
        boolean silentForLong = pollCount.incrementAndGet() % POLLS_PER_KEEP_ALIVE == 0;
        watched.forEach((runId, run) -> {
            try {
                poll(runId, run);
            } catch (Throwable failure) {
                // catch errors too: anything thrown from here would end the polling of all runs
                run.lastSent = null;
                if (DatabaseTrouble.explain(failure).isEmpty()) {
                    log.warn("the run {} cannot be read for its onlookers", runId, failure);
                }
                String sentence = "the database cannot be read just now";
                run.subscribers.forEach(subscriber -> subscriber.enqueue(event("trouble", sentence)));
            }
            if (silentForLong) {
                run.subscribers.forEach(subscriber ->
                        subscriber.enqueueIfIdle(SseEmitter.event().comment("on")));
            }
        });
    }

    private void poll(String runId, WatchedRun run) {
        LiveRun live = reader.read(runId, COMMANDS, null).orElse(null);
        String text = live == null ? null : Json.write(live);
        if (text != null && !text.equals(run.lastSent)) {
            run.lastSent = text;
            run.subscribers.forEach(subscriber -> subscriber.enqueue(event("run", text)));
        }
        if (live == null || !live.mayChange()) {
            run.subscribers.forEach(FeedSubscriber::end);
        }
    }

    private static SseEventBuilder event(String name, String text) {
        return SseEmitter.event().name(name).data(text);
    }

    @Override
    public void start() {
        open = true;
        poller.scheduleWithFixedDelay(
                this::pollAll, POLL_INTERVAL.toMillis(), POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Stops the feed before the web server, which waits for all open requests. */
    @Override
    public int getPhase() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void stop() {
        open = false;
        poller.shutdown();
        watched.values().forEach(run -> run.subscribers.forEach(FeedSubscriber::end));
    }

    @Override
    public boolean isRunning() {
        return open;
    }

    /** One client of the feed. While an event is being sent, each new event replaces the pending one. */
    private final class FeedSubscriber {

        private final String runId;
        private final SseEmitter emitter;
        private final AtomicReference<@Nullable SseEventBuilder> next = new AtomicReference<>();
        private final AtomicBoolean sending = new AtomicBoolean();
        private final AtomicBoolean ending = new AtomicBoolean();
        private final AtomicBoolean gone = new AtomicBoolean();

        FeedSubscriber(String runId, SseEmitter emitter) {
            this.runId = runId;
            this.emitter = emitter;
        }

        void enqueue(SseEventBuilder event) {
            next.set(event);
            send();
        }

        void enqueueIfIdle(SseEventBuilder event) {
            if (next.compareAndSet(null, event)) {
                send();
            }
        }

        /** Closes the stream after sending the pending event. */
        void end() {
            ending.set(true);
            send();
        }

        private void send() {
            if (sending.compareAndSet(false, true)) {
                senders.execute(this::sendAll);
            }
        }

        private void sendAll() {
            try {
                // read first: the loop then sees every event that was queued before the end
                boolean ends = ending.get();
                for (SseEventBuilder event = next.getAndSet(null);
                        event != null && !gone.get();
                        event = next.getAndSet(null)) {
                    emitter.send(event);
                }
                if (ends) {
                    emitter.complete();
                    leave(this);
                }
            } catch (IOException | IllegalStateException broken) {
                leave(this);
            } finally {
                sending.set(false);
            }
            if (!gone.get() && (next.get() != null || ending.get())) {
                send();
            }
        }
    }
}
