package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.step.Run;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Ends a run that has changed nothing, and may no longer begin. A turn of a rolling series is also ended by a pause or
 * a hold, and the series then takes it back. Thread-safe.
 */
@Component
record StartWindow(
        ClusterLocks locks,
        ChildRuns children,
        SeriesStore series,
        Holds holds,
        Transcript transcript,
        TimedStart timed) {

    /** Returns whether the run must not go on. If its end has lost a race, the next call tries again. */
    boolean endIfMissed(Run run) {
        if (run.transcript().hasSentChange() || locks.findHeldByRun(run.id()).isEmpty()) {
            return false;
        }
        String rootId = run.asChild().map(ChildRun::parentId).orElse(run.id());
        Optional<Instant> passed = locks.findLatestStart(rootId).filter(run.now()::isAfter);
        if (rootId.equals(run.id()) && passed.isEmpty()) {
            return false;
        }
        Optional<Series> rolling = series.find(rootId).filter(its -> !its.coversSite());
        Optional<String> why = rolling.isPresent()
                ? rolling.filter(any -> !rootId.equals(run.id())).flatMap(its -> whyTurnMayNotBegin(its, run.now()))
                : passed.filter(any -> !hasBegun(rootId)).map(StartWindow::tooLate);
        if (why.isEmpty() || run.power().isBatteryShutdown()) {
            return false;
        }
        timed.endAsMissed(rolling.isPresent() ? run.id() : rootId, why.get(), rolling.isEmpty());
        return true;
    }

    /** Returns the time after which this run will be ended, unless it changes something before. */
    Optional<Instant> findEnd(Run run) {
        return locks.findLatestStart(run.id()).filter(any -> !run.transcript().hasSentChange());
    }

    private Optional<String> whyTurnMayNotBegin(Series rolling, Instant now) {
        return Optional.ofNullable(rolling.pace().notAfter())
                .filter(any -> rolling.pace().isTooLate(now))
                .map(StartWindow::tooLate)
                .or(() -> Optional.ofNullable(rolling.pauseRequestedBy()).map("%s has paused the series."::formatted))
                .or(() -> Optional.ofNullable(holds.findAll().get(rolling.cluster()))
                        .map(Hold::refusal));
    }

    private boolean hasBegun(String rootId) {
        return children.findByParent(rootId).stream()
                .map(ChildRun::id)
                .anyMatch(id -> transcript.forRun(id).hasSentChange());
    }

    static String tooLate(Instant latestStart) {
        return "It had not begun by %s.".formatted(TimeFormat.text(latestStart));
    }
}
