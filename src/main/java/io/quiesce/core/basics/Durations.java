package io.quiesce.core.basics;

import java.time.Duration;

/** Formats durations for people. */
public final class Durations {

    private Durations() {}

    /** For sentences: {@code 58 s}, {@code 12 min} or {@code 2 h 5 min}. */
    public static String text(Duration duration) {
        long seconds = Math.max(0, duration.toSeconds());
        if (seconds < 120) {
            return seconds + " s";
        }
        long minutes = seconds / 60;
        if (minutes < 120) {
            return minutes + " min";
        }
        return minutes / 60 + " h" + (minutes % 60 == 0 ? "" : " " + minutes % 60 + " min");
    }

    /** For the length of an ongoing wait: whole minutes, hours or days. */
    public static String roughText(Duration duration) {
        long minutes = Math.max(0, duration.toMinutes());
        if (minutes < 1) {
            return "under 1 min";
        }
        if (minutes < 120) {
            return minutes + " min";
        }
        return minutes < 48 * 60 ? minutes / 60 + " h" : minutes / 60 / 24 + " days";
    }

    /** For the time that something took: {@code 3 min 5 s}. The pages' JavaScript uses the same format. */
    public static String exactText(Duration duration) {
        long seconds = Math.max(0, duration.plusMillis(500).toSeconds());
        if (seconds < 120) {
            return seconds + " s";
        }
        long minutes = seconds / 60;
        return minutes < 120 ? minutes + " min " + seconds % 60 + " s" : minutes / 60 + " h " + minutes % 60 + " min";
    }

    /** For a timeout: {@code 300 ms} or {@code 20 s}. */
    public static String timeoutText(Duration timeout) {
        long millis = timeout.toMillis();
        return millis < 10_000 && millis % 1000 != 0 ? millis + " ms" : (millis + 500) / 1000 + " s";
    }
}
