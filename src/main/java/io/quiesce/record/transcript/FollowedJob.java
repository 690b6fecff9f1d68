package io.quiesce.record.transcript;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A change whose entry goes on when it is polled.
 *
 * @param no the number of its entry
 * @param workId the try of the step that has polled it last
 * @param outcome that of its entry; null while the entry is open
 * @param detail why its last poll failed; empty if it did not
 */
record FollowedJob(
        String commandId,
        long no,
        String workId,
        State state,
        Contact contact,
        Instant sentAt,
        @Nullable String outcome,
        @Nullable Integer exitCode,
        String detail) {

    enum State {
        /** The launch may or may not have reached the node. */
        SENT,
        RUNNING,
        ENDED
    }

    /** How the last poll went. */
    enum Contact {
        /** It has not returned. If the next poll finds this, the engine was stopped in between. */
        PENDING,
        ANSWERED,
        /** It was sent, and the node said nothing. */
        SILENT,
        LOST
    }

    boolean isOpen() {
        return outcome == null;
    }

    boolean isLaunched() {
        return state != State.SENT;
    }
}
