package io.quiesce.steps.lifecycle;

import io.quiesce.core.facts.TimeFormat;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.Hold;
import io.quiesce.run.lock.Holds;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.step.StepContext;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Ends a run that has changed nothing, and may no longer begin. A turn of a rolling series is also ended by a pause or
 * a hold, and the series then takes it back. Thread-safe.
 */
@Component
final class StartWindow {

    private final ClusterLocks locks;
    private final ChildRuns children;
    private final SeriesStore series;
    private final Holds holds;
    private final Battery battery;
    private final Transcript transcript;
    private final TimedStart timed;

    StartWindow(
            ClusterLocks locks,
            ChildRuns children,
            SeriesStore series,
            Holds holds,
            Battery battery,
            Transcript transcript,
            TimedStart timed) {
        this.locks = locks;
        this.children = children;
        this.series = series;
        this.holds = holds;
        this.battery = battery;
        this.transcript = transcript;
        this.timed = timed;
    }

    /** Returns whether the run must not go on. If its end has lost a race, the next call tries again. */
    boolean endIfMissed(StepContext context) {
        String runId = context.runId();
        if (transcript.hasSentChange(runId) || locks.findHeldByRun(runId).isEmpty()) {
            return false;
        }
        String rootId = children.find(runId).map(ChildRun::parentId).orElse(runId);
        Optional<Instant> passed = locks.findLatestStart(rootId).filter(context.now()::isAfter);
        if (rootId.equals(runId) && passed.isEmpty()) {
            return false;
        }
        Optional<Series> rolling = series.find(rootId).filter(its -> !its.coversSite());
        Optional<String> why = rolling.isPresent()
                ? rolling.filter(any -> !rootId.equals(runId)).flatMap(its -> whyTurnMayNotBegin(its, context.now()))
                : passed.filter(any -> !hasBegun(rootId)).map(StartWindow::tooLate);
        if (why.isEmpty() || battery.isBatteryShutdown(runId)) {
            return false;
        }
        timed.endAsMissed(rolling.isPresent() ? runId : rootId, why.get(), rolling.isEmpty());
        return true;
    }

    /** Returns the time after which this run will be ended, unless it changes something before. */
    Optional<Instant> findEnd(String runId) {
        return locks.findLatestStart(runId).filter(any -> !transcript.hasSentChange(runId));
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
        return children.findByParent(rootId).stream().map(ChildRun::id).anyMatch(transcript::hasSentChange);
    }

    static String tooLate(Instant latestStart) {
        return "It had not begun by %s.".formatted(TimeFormat.text(latestStart));
    }
}
