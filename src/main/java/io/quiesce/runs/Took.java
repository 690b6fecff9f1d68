package io.quiesce.runs;

import java.time.Duration;

/** Durations in words, as the pages' own script writes them. */
final class Took {

    private Took() {}

    /** Formats a duration that is still growing, in whole minutes, hours or days. */
    static String roughly(Duration duration) {
        long minutes = Math.max(0, duration.toMinutes());
        if (minutes < 1) {
            return "under 1 min";
        }
        if (minutes < 120) {
            return minutes + " min";
        }
        return minutes < 48 * 60 ? minutes / 60 + " h" : minutes / 60 / 24 + " days";
    }

    static String words(Duration duration) {
        long seconds = Math.max(0, duration.plusMillis(500).toSeconds());
        if (seconds < 120) {
            return seconds + " s";
        }
        long minutes = seconds / 60;
        return minutes < 120 ? minutes + " min " + seconds % 60 + " s" : minutes / 60 + " h " + minutes % 60 + " min";
    }
}
