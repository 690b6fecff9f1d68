package io.quiesce.automation.notifications;

import io.quiesce.automation.notifications.channels.Receivers;
import io.quiesce.automation.notifications.message.Notice;
import io.quiesce.automation.notifications.message.NoticeChannel;
import io.quiesce.automation.notifications.message.NoticeRoute;
import io.quiesce.automation.notifications.message.Wording;
import io.quiesce.record.transcript.Transcript;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Queues notifications in the caller's transaction. {@link Delivery} sends them shortly afterwards. */
@Component
final class Outbox {

    private final NoticeRows rows;
    private final Receivers receivers;
    private final Transcript transcript;

    Outbox(NoticeRows rows, Receivers receivers, Transcript transcript) {
        this.rows = rows;
        this.receivers = receivers;
        this.transcript = transcript;
    }

    void queue(Matter matter, Collection<String> groups, Notice notice) {
        receivers.routes(groups).forEach(route -> queue(matter, route, notice));
    }

    void queue(Matter matter, NoticeRoute route, Notice notice) {
        rows.insert(matter, route, notice);
    }

    /** Queues an all-clear for each webhook that was called in this thread. Sends no mail. */
    void queueAllClear(Matter matter, String how, Instant now) {
        Set<String> called = rows.calledGroups(matter);
        Optional<Notice> last = rows.last(matter);
        for (NoticeRoute route : receivers.routes(called)) {
            if (last.isPresent() && route.channel() == NoticeChannel.WEBHOOK) {
                rows.insert(matter, route, last.get().allClear(how, now));
            }
        }
    }

    /** Notes in the run which of these groups have no address. */
    void noteUntold(Matter matter, Collection<String> groups, Notice notice) {
        List<String> untold = receivers.groupsWithoutAddress(groups);
        if (!untold.isEmpty()) {
            String note = "Did not notify %s: %s No email address or webhook is configured."
                    .formatted(String.join(", ", untold), Wording.withFullStop(Wording.sentence(notice)));
            transcript.note(matter.run(), note);
        }
    }
}
