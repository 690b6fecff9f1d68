package io.quiesce.notices;

import io.quiesce.transcript.Transcript;
import java.time.Instant;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Queues notices in the caller's transaction. {@link Delivery} sends them shortly afterwards. */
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
        receivers.routes(groups).forEach(route -> rows.insert(matter, route, notice));
    }

    /** Tells the webhooks that were called about a matter that it is over. Sends no mail. */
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
        Wording.untoldNote(receivers.groupsWithoutAddress(groups), notice)
                .ifPresent(note -> transcript.note(matter.run(), note));
    }
}
