package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.NotificationRows.QueuedNotification;
import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.run.execution.WorkSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Sends the queued notifications on background threads. Each receiver gets one message at a time, on a separate thread.
 * A receiver that hangs therefore delays no other receiver.
 */
@Component
final class Delivery implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(Delivery.class);

    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);

    private final NotificationThreads notificationThreads;
    private final NotificationRows rows;
    private final Receivers receivers;
    private final DeliveryAttempts tries;
    private final NotificationSettings settings;
    private final String engine;
    private final Clock clock;

    private final ExecutorService threads = Executors.newCachedThreadPool(DaemonThreads.named("notices"));

    /** The receivers to which a thread is sending. An empty value stands for the mail server. */
    private final Set<Optional<Webhook>> busy = ConcurrentHashMap.newKeySet();

    /** The time before which a receiver wants no message, according to its {@code Retry-After}. */
    private final Map<Optional<Webhook>, Instant> pausedUntil = new ConcurrentHashMap<>();

    private volatile boolean ready;
    private boolean requeuedAfterStart;

    Delivery(
            NotificationThreads notificationThreads,
            NotificationRows rows,
            Receivers receivers,
            DeliveryAttempts tries,
            NotificationSettings settings,
            WorkSettings work,
            Clock clock) {
        this.notificationThreads = notificationThreads;
        this.rows = rows;
        this.receivers = receivers;
        this.tries = tries;
        this.settings = settings;
        this.engine = work.engine();
        this.clock = clock;
    }

    @EventListener(ApplicationReadyEvent.class)
    void ready() {
        ready = settings.isOn();
    }

    @Scheduled(fixedDelay = 1000)
    void poll() {
        if (!ready) {
            return;
        }
        try {
            if (!requeuedAfterStart) {
                rows.requeueOwn(engine);
                requeuedAfterStart = true;
            }
            notificationThreads.poll();
            rows.requeueStale();
            Map<Optional<Webhook>, List<QueuedNotification>> due = rows.findDue(Instant.now(clock)).stream()
                    .collect(Collectors.groupingBy(
                            notification -> receivers.webhook(notification.route()),
                            LinkedHashMap::new,
                            Collectors.toList()));
            due.forEach(this::sendUnlessBusy);
        } catch (RuntimeException e) {
            // run.execution already logs a database outage, once
            if (DatabaseTrouble.explain(e).isEmpty()) {
                log.warn("delivering notifications failed and will be retried: {}", e.toString());
            }
        }
    }

    private void sendUnlessBusy(Optional<Webhook> receiver, List<QueuedNotification> notifications) {
        if (Instant.now(clock).isBefore(pausedUntil.getOrDefault(receiver, Instant.MIN)) || !busy.add(receiver)) {
            return;
        }
        try {
            threads.execute(() -> {
                try {
                    Duration pause = tries.deliver(notifications);
                    if (!pause.isZero()) {
                        pausedUntil.put(receiver, Instant.now(clock).plus(pause));
                    }
                } finally {
                    busy.remove(receiver);
                }
            });
        } catch (RejectedExecutionException closing) {
            busy.remove(receiver);
        }
    }

    /** Runs the task on a delivery thread, where it may block while waiting for a server. */
    void execute(Runnable task) {
        threads.execute(task);
    }

    @Override
    public void destroy() throws InterruptedException {
        ready = false;
        threads.shutdownNow();
        if (!threads.awaitTermination(SHUTDOWN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
            log.debug("a notification is still being sent; the next start sends it again");
        }
    }
}
