package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.channels.HomeAddress;
import io.quiesce.automation.notifications.message.Notice;
import io.quiesce.automation.notifications.message.NoticeKind;
import io.quiesce.automation.notifications.message.NoticeStage;
import io.quiesce.automation.notifications.message.RunWording;
import io.quiesce.automation.notifications.message.RunWordings;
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
final class Bulletin implements Messenger {

    private final MatterRows matters;
    private final Outbox outbox;
    private final RunWordings runs;
    private final HomeAddress home;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Bulletin(
            MatterRows matters,
            Outbox outbox,
            RunWordings runs,
            HomeAddress home,
            TransactionTemplate transaction,
            Clock clock) {
        this.matters = matters;
        this.outbox = outbox;
        this.runs = runs;
        this.home = home;
        this.transaction = transaction;
        this.clock = clock;
    }

    @Override
    public void take(RunbookMessage message) {
        Notice notice = notice(message, Instant.now(clock));
        transaction.executeWithoutResult(
                status -> matters.recordOnce(NoticeKind.MESSAGE, message.id(), message.run(), notice.at())
                        .ifPresent(matter -> {
                            outbox.queue(matter, message.groups(), notice);
                            outbox.noteUntold(matter, message.groups(), notice);
                        }));
    }

    private Notice notice(RunbookMessage message, Instant now) {
        Optional<RunWording> run = runs.of(message.run());
        String[] text = message.text().strip().split("\\R", 2);
        return new Notice(
                NoticeKind.MESSAGE,
                NoticeStage.FIRST,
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
                home.ofRun(message.run()),
                message.person(),
                message.reason());
    }
}
