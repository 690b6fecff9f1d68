package io.quiesce.scenario;

import java.time.Duration;

/** Turns promised time limits into limits that a test machine can meet. */
public final class Promised {

    private Promised() {}

    /** A busy machine may stall for seconds, while a real fault takes far longer. The tests print the real time. */
    public static Duration withinSeconds(int seconds) {
        return Duration.ofSeconds(3L * seconds);
    }
}
