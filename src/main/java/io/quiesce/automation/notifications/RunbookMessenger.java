package io.quiesce.automation.notifications;

import io.quiesce.run.step.Messenger;
import io.quiesce.run.step.RunbookMessage;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Queues a message from a runbook for the groups that it names. The same message is queued only once. */
@Component
record RunbookMessenger(
        NotificationThreadRows threads,
        Outbox outbox,
        RunWordings runs,
        HomeAddress home,
        TransactionTemplate transaction,
        Clock clock)
        implements Messenger {

    @Override
    public void enqueue(RunbookMessage message) {
        Notification notification = toNotification(message, Instant.now(clock));
        transaction.executeWithoutResult(status -> threads.recordOnce(
                        NotificationKind.MESSAGE, message.id(), message.run(), notification.at())
                .ifPresent(thread -> {
                    outbox.queue(thread, message.groups(), notification);
                    outbox.noteUnreachableGroups(thread, message.groups(), notification);
                }));
    }

    private Notification toNotification(RunbookMessage message, Instant now) {
        Optional<RunWording> run = runs.describeRun(message.run());
        String[] text = message.text().strip().split("\\R", 2);
        return new Notification(
                NotificationKind.MESSAGE,
                NotificationStage.FIRST,
                message.run(),
                message.id(),
                message.cluster(),
                run.map(RunWording::node).orElse(""),
                run.map(RunWording::runbook).orElse(""),
                text[0],
                "",
                text.length > 1 ? text[1].strip() : "",
                List.of(),
                "",
                now,
                now,
                home.runUrl(message.run()),
                message.person(),
                message.reason());
    }
}
