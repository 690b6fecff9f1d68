package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.NotificationRows.QueuedNotification;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.WorkSettings;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Tries to send queued notifications, and records the result of each try in the queue and in the run. Gives up on a
 * notification after {@value #MAX_TRIES} tries.
 */
@Component
final class DeliveryAttempts {

    private static final Logger log = LoggerFactory.getLogger(DeliveryAttempts.class);
    /** With the default pauses, these tries take about a day. */
    private static final int MAX_TRIES = 30;

    private final NotificationRows rows;
    private final NotificationSender sender;
    private final Transcript transcript;
    private final NotificationSettings settings;
    private final String engine;
    private final TransactionTemplate transaction;
    private final Clock clock;

    DeliveryAttempts(
            NotificationRows rows,
            NotificationSender sender,
            Transcript transcript,
            NotificationSettings settings,
            WorkSettings work,
            TransactionTemplate transaction,
            Clock clock) {
        this.rows = rows;
        this.sender = sender;
        this.transcript = transcript;
        this.settings = settings;
        this.engine = work.engine();
        this.transaction = transaction;
        this.clock = clock;
    }

    /**
     * Sends in order until one notification fails. The rest would fail too, and wait for the next poll.
     *
     * @return how long the server asked to be left alone; zero if it did not ask
     */
    Duration deliver(List<QueuedNotification> notifications) {
        try {
            for (QueuedNotification queued : notifications) {
                try {
                    deliver(queued);
                } catch (DeliveryFailedException e) {
                    transaction.executeWithoutResult(status -> recordFailure(queued, e.reason(), e.retryAfter()));
                    return e.retryAfter();
                }
            }
        } catch (RuntimeException e) {
            log.warn("the result of a notification could not be saved: {}", e.toString());
        }
        return Duration.ZERO;
    }

    private void deliver(QueuedNotification queued) throws DeliveryFailedException {
        if (rows.claim(queued, engine)) {
            String id =
                    "notice-%d-%s".formatted(queued.no(), queued.notification().subject());
            Receipt receipt = sender.send(queued.route(), queued.notification(), id, queued.deferredTo());
            transaction.executeWithoutResult(status -> recordReceipt(queued, receipt));
        }
    }

    private void recordReceipt(QueuedNotification queued, Receipt receipt) {
        boolean isComplete = receipt.deferred().isEmpty();
        if (isComplete ? rows.markSent(queued, engine) : rows.deferTo(queued, engine, receipt.deferred())) {
            note(queued, "Notified %s%s: %s".formatted(queued.route(), receipt.addresses(), sentence(queued)));
        }
        if (!isComplete) {
            recordFailure(queued, receipt.deferral(), Duration.ZERO);
        }
    }

    private void recordFailure(QueuedNotification queued, String why, Duration retryAfter) {
        int tries = queued.tries() + 1;
        List<Duration> pauses = settings.backOff();
        // the last pause of the list repeats
        Duration pause = Collections.max(List.of(pauses.get(Math.min(tries, pauses.size()) - 1), retryAfter));
        log.warn("run {}: {} could not be notified: {}", queued.notification().run(), queued.route(), why);
        if (tries >= MAX_TRIES) {
            rows.giveUp(queued, engine);
        } else if (!rows.postpone(queued, engine, Instant.now(clock).plus(pause))) {
            return;
        }
        note(
                queued,
                "Could not notify %s: %s Attempt %d failed: %s."
                        .formatted(queued.route(), sentence(queued), tries, why));
    }

    private static String sentence(QueuedNotification queued) {
        return NotificationText.withFullStop(NotificationText.sentence(queued.notification()));
    }

    /** Adds a note to the run's transcript. Some notifications, such as alarms, may have no run. */
    private void note(QueuedNotification queued, String text) {
        if (!queued.notification().run().isEmpty()) {
            transcript.note(queued.notification().run(), text);
        }
    }
}
