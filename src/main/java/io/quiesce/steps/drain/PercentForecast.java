package io.quiesce.steps.drain;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Extrapolates the end of a drain from percentages. Items progress in parallel, so the slowest decides. Pure. */
final class PercentForecast {

    private static final double ALL = 100;

    private PercentForecast() {}

    /**
     * Returns the time remaining after the last sample.
     *
     * @param samples the samples, oldest first; at least one
     * @return empty if a remaining item has no percentage or has made no progress
     */
    static Optional<Duration> estimate(List<SampledRows> samples) {
        Duration longest = Duration.ZERO;
        for (DrainRow row : samples.getLast().rows()) {
            Optional<Duration> left = timeLeft(row.what(), samples);
            if (left.isEmpty()) {
                return Optional.empty();
            }
            longest = left.get().compareTo(longest) > 0 ? left.get() : longest;
        }
        return Optional.of(longest);
    }

    private static Optional<Duration> timeLeft(String what, List<SampledRows> samples) {
        SampledRows last = samples.getLast();
        Double now = last.percent(what);
        if (now == null) {
            return Optional.empty();
        }
        SampledRows begin = last;
        double before = now;
        for (int i = samples.size() - 2; i >= 0; i--) {
            Double then = samples.get(i).percent(what);
            // a drop in the percentage means a restart, so only the later samples count
            if (then == null || then > before) {
                break;
            }
            begin = samples.get(i);
            before = then;
        }
        double seconds = Duration.between(begin.at(), last.at()).toMillis() / 1000.0;
        double gained = now - before;
        return seconds <= 0 || gained <= 0
                ? Optional.empty()
                : Optional.of(Duration.ofSeconds((long) Math.ceil((ALL - now) * seconds / gained)));
    }
}
