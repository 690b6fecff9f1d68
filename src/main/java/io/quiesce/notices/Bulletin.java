package io.quiesce.notices;

import io.quiesce.notices.KnownRuns.KnownRun;
import io.quiesce.notices.MatterRows.Matter;
import io.quiesce.notices.Notice.Kind;
import io.quiesce.notices.Notice.Stage;
import io.quiesce.work.Messenger;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Queues a message from a runbook for the groups that it names. The same message is queued only once. */
@Component
final class Bulletin implements Messenger {

    private final MatterRows matters;
    private final Outbox outbox;
    private final KnownRuns runs;
    private final HomeAddress home;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Bulletin(
            MatterRows matters,
            Outbox outbox,
            KnownRuns runs,
            HomeAddress home,
            PlatformTransactionManager transactions,
            Clock clock) {
        this.matters = matters;
        this.outbox = outbox;
        this.runs = runs;
        this.home = home;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    @Override
    public void take(Message message) {
        Notice notice = notice(message, Instant.now(clock));
        transaction.executeWithoutResult(status -> matters.once(Kind.MESSAGE, message.id(), message.run(), notice.at())
                .ifPresent(matter -> tell(matter, message.groups(), notice)));
    }

    private void tell(Matter matter, List<String> groups, Notice notice) {
        outbox.queue(matter, groups, notice);
        outbox.noteUntold(matter, groups, notice);
    }

    private Notice notice(Message message, Instant now) {
        Optional<KnownRun> run = runs.of(message.run());
        String[] text = message.text().strip().split("\\R", 2);
        return new Notice(
                Kind.MESSAGE,
                Stage.FIRST,
                message.run(),
                message.id(),
                message.cluster(),
                run.map(KnownRun::node).orElse(""),
                run.map(KnownRun::runbook).orElse(""),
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
