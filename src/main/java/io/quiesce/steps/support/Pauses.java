package io.quiesce.steps.support;

import java.time.Duration;

/** Backoff for polling. An early change is noticed soon, and a long wait puts little load on the hosts. Pure. */
public final class Pauses {

    private Pauses() {}

    /** A tenth of the time waited so far, within bounds. */
    public static Duration after(Duration waited, Duration shortest, Duration longest) {
        Duration tenth = waited.dividedBy(10);
        if (tenth.compareTo(shortest) < 0) {
            return shortest;
        }
        return tenth.compareTo(longest) > 0 ? longest : tenth;
    }

    /** The end of such a change wakes its step, so these pauses only delay a timeout. */
    public static Duration forPolledChange(Duration waited) {
        return after(waited.multipliedBy(5), Duration.ofSeconds(1), Duration.ofSeconds(30));
    }
}
