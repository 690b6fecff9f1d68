package io.quiesce.notices;

import io.quiesce.notices.MatterRows.Matter;
import io.quiesce.notices.Notice.Kind;
import io.quiesce.notices.Notice.Stage;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import org.springframework.stereotype.Component;

/**
 * Immediately alerts every group that has an address, even groups that may not answer. Uses the caller's transaction.
 */
@Component
public final class Alarm {

    private final MatterRows matters;
    private final NoticeRows notices;
    private final Receivers receivers;
    private final HomeAddress home;
    private final NoticeSettings settings;
    private final Clock clock;

    Alarm(
            MatterRows matters,
            NoticeRows notices,
            Receivers receivers,
            HomeAddress home,
            NoticeSettings settings,
            Clock clock) {
        this.matters = matters;
        this.notices = notices;
        this.receivers = receivers;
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
        return matters.once(Kind.ALARM, "alarm-" + subject, run, now)
                .map(matter -> tell(matter, cluster, what, detail, now))
                .isPresent();
    }

    private Matter tell(Matter matter, String cluster, String what, String detail, Instant now) {
        Notice notice = new Notice(
                Kind.ALARM,
                Stage.FIRST,
                matter.run(),
                matter.subject(),
                cluster,
                "",
                "",
                what,
                "",
                detail,
                List.of(),
                "",
                now,
                now,
                matter.run().isEmpty() ? home.ofFrontPage() : home.ofRun(matter.run()));
        receivers.ways(settings.groups().keySet()).forEach(way -> notices.insert(matter, way, notice));
        return matter;
    }
}
