package io.quiesce.notices;

import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Immediately alerts every group that has an address, even groups that may not answer. Uses the caller's transaction.
 */
@Component
public final class Alarm {

    private final MatterRows matters;
    private final Outbox outbox;
    private final HomeAddress home;
    private final NoticeSettings settings;
    private final Clock clock;

    Alarm(MatterRows matters, Outbox outbox, HomeAddress home, NoticeSettings settings, Clock clock) {
        this.matters = matters;
        this.outbox = outbox;
        this.home = home;
        this.settings = settings;
        this.clock = clock;
    }

    /**
     * Queues the messages. {@link Delivery} sends them shortly afterwards.
     *
     * @param subject a key of at most 58 characters; each key raises only one alarm
     * @param run the id of the run that the alarm is about; empty if there is none
     * @return false if an alarm with this subject was raised before
     */
    public boolean raise(String subject, String run, String cluster, String what, String detail) {
        Instant now = Instant.now(clock);
        String key = "alarm-" + subject;
        Optional<Matter> matter = matters.recordOnce(NoticeKind.ALARM, key, run, now);
        if (matter.isEmpty()) {
            return false;
        }
        String link = run.isEmpty() ? home.ofFrontPage() : home.ofRun(run);
        Notice notice = Notice.news(NoticeKind.ALARM, run, key, cluster, what, detail, now, link);
        outbox.queue(matter.get(), settings.groups().keySet(), notice);
        return true;
    }
}
