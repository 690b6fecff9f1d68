package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.NotificationComposer.AddressedNotification;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Follows each notification thread from its first message through its reminders to the all-clear. */
@Component
record NotificationThreads(
        NotificationThreadRows rows,
        NotificationRows notifications,
        NotificationComposer drafts,
        Outbox outbox,
        Alarm alarm,
        AutomaticAnswers automaticAnswers,
        NotificationSettings settings,
        TransactionTemplate transaction,
        Clock clock) {

    /** People are told of a question after this time even if the automatic answer is still undecided. */
    private static final Duration MAX_HOLD = Duration.ofMinutes(1);

    /** Records new threads, closes those that are over, and queues the notifications that are due. */
    void poll() {
        Instant now = Instant.now(clock);
        rows.recordNew(now);
        rows.findResolved()
                .forEach(thread -> transaction.executeWithoutResult(status -> close(thread, ending(thread), now)));
        transaction.executeWithoutResult(status -> alarm.resolveEnded());
        due(now).forEach(thread -> {
            // Build the notification before the transaction, because an unreadable form would cause a rollback.
            Optional<AddressedNotification> addressed = drafts.compose(thread, now);
            transaction.executeWithoutResult(status -> queueNotification(thread, addressed, now));
        });
    }

    /**
     * Returns the due threads, but holds back questions that Quiesce may answer itself. It reads those questions last,
     * so that one which is created between the two queries cannot slip through.
     */
    private List<NotificationThread> due(Instant now) {
        List<NotificationThread> due = rows.findDue(now);
        Set<String> pending = due.isEmpty() ? Set.of() : automaticAnswers.pendingTasks();
        return due.stream()
                .filter(thread -> !pending.contains(thread.subject())
                        || now.isAfter(thread.since().plus(MAX_HOLD)))
                .toList();
    }

    private void queueNotification(NotificationThread thread, Optional<AddressedNotification> news, Instant now) {
        Instant next = thread.kind() == NotificationKind.END
                ? null
                : Reminders.next(thread.since(), now, settings.remindAfter());
        if (!rows.countNotification(thread, next)) {
            return;
        }
        notifications.dropWaiting(thread);
        news.ifPresent(addressedNotification -> {
            outbox.queue(thread, addressedNotification.groups(), addressedNotification.notification());
            if (thread.timesTold() == 0 && thread.kind() != NotificationKind.END) {
                outbox.noteUnreachableGroups(
                        thread, addressedNotification.groups(), addressedNotification.notification());
            }
        });
    }

    void close(NotificationThread thread, String how, Instant now) {
        if (rows.close(thread, now)) {
            notifications.dropWaiting(thread);
            outbox.queueAllClear(thread, how, now);
        }
    }

    private String ending(NotificationThread thread) {
        return thread.kind() == NotificationKind.QUESTION
                ? rows.findAnswer(thread.subject()).orElse("The question was closed automatically.")
                : "The run has resumed or ended.";
    }
}
