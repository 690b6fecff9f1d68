package io.quiesce.automation.notifications;

import io.quiesce.record.transcript.Transcript;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Queues notifications in the caller's transaction. {@link Delivery} sends them shortly afterwards. */
@Component
record Outbox(NotificationRows rows, Receivers receivers, Transcript transcript) {

    void queue(NotificationThread thread, Collection<String> groups, Notification notification) {
        receivers.routes(groups).forEach(route -> queue(thread, route, notification));
    }

    void queue(NotificationThread thread, NotificationRoute route, Notification notification) {
        rows.insert(thread, route, notification);
    }

    /** Queues an all-clear for each webhook that was called in this thread. Sends no mail. */
    void queueAllClear(NotificationThread thread, String how, Instant now) {
        Set<String> called = rows.findCalledGroups(thread);
        Optional<Notification> last = rows.findLatest(thread);
        for (NotificationRoute route : receivers.routes(called)) {
            if (last.isPresent() && route.channel() == NotificationChannel.WEBHOOK) {
                rows.insert(thread, route, last.get().allClear(how, now));
            }
        }
    }

    /** Notes in the run which of these groups have no address. */
    void noteUnreachableGroups(NotificationThread thread, Collection<String> groups, Notification notification) {
        List<String> untold = receivers.groupsWithoutAddress(groups);
        if (!untold.isEmpty()) {
            String note = "Did not notify %s: %s No email address or webhook is configured."
                    .formatted(
                            String.join(", ", untold),
                            NotificationText.withFullStop(NotificationText.sentence(notification)));
            transcript.note(thread.run(), note);
        }
    }
}
