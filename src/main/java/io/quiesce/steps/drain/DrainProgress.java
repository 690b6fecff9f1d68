package io.quiesce.steps.drain;

import io.quiesce.record.transcript.Sample;
import io.quiesce.steps.support.Pauses;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives a drain's verdict, rate, forecast and next pause from its samples. Pure.
 *
 * @param samples all measurements, oldest first; at least one
 * @param rebased when the stuck timer was last reset: at the start, or when a person last chose "wait"
 * @param stuckAfter how long the drain may make no progress before it is stuck
 */
record DrainProgress(List<Sample> samples, Instant rebased, Duration stuckAfter) {

    /** The shortest and the longest pause between two samples. */
    static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    static final Duration MAX_INTERVAL = Duration.ofSeconds(30);

    private static final Duration TREND_WINDOW = Duration.ofMinutes(5);

    DrainProgress {
        samples = List.copyOf(samples);
        if (samples.isEmpty()) {
            throw new IllegalArgumentException("the progress of a drain needs a sample");
        }
    }

    enum DrainVerdict {
        DRAINED,
        MOVING,
        STUCK
    }

    Sample latest() {
        return samples.getLast();
    }

    DrainVerdict verdict() {
        if (latest().left() == 0) {
            return DrainVerdict.DRAINED;
        }
        return quietFor().compareTo(stuckAfter) >= 0 ? DrainVerdict.STUCK : DrainVerdict.MOVING;
    }

    /** Returns the time without progress up to the latest sample. A "wait" decision restarts the count. */
    Duration quietFor() {
        Instant since = lastMove().isAfter(rebased) ? lastMove() : rebased;
        Duration quiet = Duration.between(since, latest().at());
        return quiet.isNegative() ? Duration.ZERO : quiet;
    }

    /** Returns when the amount last reached a new low. The first sample counts as a low. */
    Instant lastMove() {
        long least = samples.stream().mapToLong(Sample::left).min().orElseThrow();
        Stream<Sample> lows = samples.stream().filter(sample -> sample.left() == least);
        return lows.findFirst().orElseThrow().at();
    }

    /** Returns the samples of the last five minutes, on which the forecast is based. */
    List<Sample> recent() {
        Instant from = latest().at().minus(TREND_WINDOW);
        return samples.stream().filter(sample -> !sample.at().isBefore(from)).toList();
    }

    /** How long the rest will take if it goes on as in the last five minutes; empty if nothing moves. */
    Optional<Duration> forecast() {
        Sample first = recent().get(0);
        double seconds = Duration.between(first.at(), latest().at()).toMillis() / 1000.0;
        long gone = first.left() - latest().left();
        if (seconds <= 0 || gone <= 0) {
            return Optional.empty();
        }
        double perSecond = gone / seconds;
        return Optional.of(Duration.ofSeconds((long) Math.ceil(latest().left() / perSecond)));
    }

    /** Returns a copy with the stuck timer reset at this moment, unless the last reset is later. */
    DrainProgress rebasedAt(Instant moment) {
        return moment.isAfter(rebased) ? new DrainProgress(samples, moment, stuckAfter) : this;
    }

    /**
     * Returns the pause before the next sample: a tenth of the forecast or, without one, of the time waited. An early
     * forecast is unreliable, so the pause is at most half the time waited. It stays between {@link #MIN_INTERVAL} and
     * {@link #MAX_INTERVAL}, so hours of waiting produce only a few hundred samples.
     */
    Duration pause(Optional<Duration> forecast) {
        Duration waited = Duration.between(samples.get(0).at(), latest().at());
        return Pauses.after(
                Collections.min(List.of(forecast.orElse(waited), waited.multipliedBy(5))), MIN_INTERVAL, MAX_INTERVAL);
    }
}
