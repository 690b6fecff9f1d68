package io.quiesce.access.http;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.core.refusal.RequestRefused.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Tracks which callers hold the slots of one {@link Lane}. Thread-safe. */
final class LaneSlots {

    private final Lane lane;
    private final List<String> holders = new ArrayList<>();

    LaneSlots(Lane lane) {
        this.lane = lane;
    }

    /** @throws RequestRefused if no slot becomes free in time */
    synchronized void take(String caller, Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            while ((hasUsedUpShare(caller) || holders.size() >= lane.slots) && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        if (hasUsedUpShare(caller)) {
            throw refusal(Kind.TOO_MANY, "You have", lane.share);
        }
        if (holders.size() >= lane.slots) {
            throw refusal(Kind.UNAVAILABLE, "The server has", lane.slots);
        }
        holders.add(caller);
    }

    synchronized void release(String caller) {
        holders.remove(caller);
        notifyAll();
    }

    private boolean hasUsedUpShare(String caller) {
        return Collections.frequency(holders, caller) >= lane.share;
    }

    private RequestRefused refusal(Kind kind, String who, int limit) {
        return new RequestRefused(
                kind,
                "%s too many %s at once; the limit is %d. Nothing was done. Try again in a few seconds."
                        .formatted(who, lane.plural, limit));
    }
}
