package io.quiesce.automation.notifications;

import java.time.Duration;
import java.time.Instant;

/** Decides when people are told again. */
final class Reminders {

    private static final Duration MAX_PAUSE = Duration.ofDays(1);

    /** The number of notifications in a thread that go out before the deputies are included. */
    private static final int WITHOUT_DEPUTY = 2;

    private Reminders() {}

    /**
     * Returns the time of the next reminder. Each pause doubles the thread's age, but lasts a day at most.
     *
     * @param since when the notification thread began
     * @param first the age of the thread at the first reminder
     */
    static Instant next(Instant since, Instant now, Duration first) {
        Duration age = first;
        while (!since.plus(age).isAfter(now)) {
            age = age.plus(age.compareTo(MAX_PAUSE) < 0 ? age : MAX_PAUSE);
        }
        return since.plus(age);
    }

    /** Whether the deputies are told, too. */
    static boolean reachDeputies(int timesToldBefore) {
        return timesToldBefore >= WITHOUT_DEPUTY;
    }
}
