package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.MatterNotices.Addressed;
import io.quiesce.automation.notifications.channels.NoticeSettings;
import io.quiesce.automation.notifications.message.NoticeKind;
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
final class Matters {

    /** People are told of a question after this time even if the automatic answer is still undecided. */
    private static final Duration MAX_HOLD = Duration.ofMinutes(1);

    private final MatterRows rows;
    private final NoticeRows notices;
    private final MatterNotices drafts;
    private final Outbox outbox;
    private final Alarm alarm;
    private final AutomaticAnswers automaticAnswers;
    private final NoticeSettings settings;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Matters(
            MatterRows rows,
            NoticeRows notices,
            MatterNotices drafts,
            Outbox outbox,
            Alarm alarm,
            AutomaticAnswers automaticAnswers,
            NoticeSettings settings,
            TransactionTemplate transaction,
            Clock clock) {
        this.rows = rows;
        this.notices = notices;
        this.drafts = drafts;
        this.outbox = outbox;
        this.alarm = alarm;
        this.automaticAnswers = automaticAnswers;
        this.settings = settings;
        this.transaction = transaction;
        this.clock = clock;
    }

    /** Records new threads, closes those that are over, and queues the notifications that are due. */
    void poll() {
        Instant now = Instant.now(clock);
        rows.recordNew(now);
        rows.gone().forEach(matter -> transaction.executeWithoutResult(status -> close(matter, ending(matter), now)));
        transaction.executeWithoutResult(status -> alarm.resolveEnded());
        due(now).forEach(matter -> {
            // Build the notification before the transaction, because an unreadable form would cause a rollback.
            Optional<Addressed> addressed = drafts.about(matter, now);
            transaction.executeWithoutResult(status -> tell(matter, addressed, now));
        });
    }

    /**
     * Returns the due threads, but holds back questions that Quiesce may answer itself. It reads those questions last,
     * so that one which is created between the two queries cannot slip through.
     */
    private List<Matter> due(Instant now) {
        List<Matter> due = rows.due(now);
        Set<String> pending = due.isEmpty() ? Set.of() : automaticAnswers.pendingTasks();
        return due.stream()
                .filter(matter -> !pending.contains(matter.subject())
                        || now.isAfter(matter.since().plus(MAX_HOLD)))
                .toList();
    }

    private void tell(Matter matter, Optional<Addressed> news, Instant now) {
        Instant next =
                matter.kind() == NoticeKind.END ? null : Reminders.next(matter.since(), now, settings.remindAfter());
        if (!rows.countNotification(matter, next)) {
            return;
        }
        notices.dropWaiting(matter);
        news.ifPresent(addressed -> {
            outbox.queue(matter, addressed.groups(), addressed.notice());
            if (matter.timesTold() == 0 && matter.kind() != NoticeKind.END) {
                outbox.noteUntold(matter, addressed.groups(), addressed.notice());
            }
        });
    }

    void close(Matter matter, String how, Instant now) {
        if (rows.close(matter, now)) {
            notices.dropWaiting(matter);
            outbox.queueAllClear(matter, how, now);
        }
    }

    private String ending(Matter matter) {
        return matter.kind() == NoticeKind.QUESTION
                ? rows.answer(matter.subject()).orElse("The question was closed automatically.")
                : "The run has resumed or ended.";
    }
}
