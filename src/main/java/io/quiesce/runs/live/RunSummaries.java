package io.quiesce.runs.live;

import io.quiesce.execution.Work;
import io.quiesce.runs.control.RepeatedRun;
import io.quiesce.runs.history.NextRunbook;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunList;
import io.quiesce.runs.history.StartableRunbooks;
import io.quiesce.runs.search.LastRuns;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Makes the summary at the top of a run's page, and chooses the runbook to offer next. Thread-safe. */
@Component
final class RunSummaries {

    private final RunList runs;
    private final LastRuns lastRuns;
    private final RepeatedRun again;
    private final StartableRunbooks startable;
    private final Work work;
    private final Clock clock;

    RunSummaries(
            RunList runs, LastRuns lastRuns, RepeatedRun again, StartableRunbooks startable, Work work, Clock clock) {
        this.runs = runs;
        this.lastRuns = lastRuns;
        this.again = again;
        this.startable = startable;
        this.work = work;
        this.clock = clock;
    }

    RunSummary of(RunProgress progress) {
        RunFacts run = progress.run();
        RunSummary summary = RunSummary.of(
                run,
                progress.tasks(),
                progress.hasIncident(),
                progress.latestDrain(),
                progress.spans(),
                startable.ends(),
                now());
        if (run.isActive()) {
            return work.waitsForTurn(run.id()) ? summary.waitingForTurn() : summary;
        }
        return withOffer(runs.endReason(run.id()).map(summary::withReason).orElse(summary), run);
    }

    private RunSummary withOffer(RunSummary summary, RunFacts run) {
        Optional<NextRunbook> repetition = again.button(run)
                .filter(any -> again.isRejected(run))
                .map(button -> new NextRunbook(button.runbook(), button.label(), button.purpose()));
        if (repetition.isPresent() && again.isLast(run)) {
            return summary.followedBy(repetition.get());
        }
        return summary.next() == null || lastRuns.determinesState(run) ? summary : summary.superseded();
    }

    /** Rounds down to ten seconds, because every change in a sentence sends onlookers a new event. */
    private Instant now() {
        long seconds = clock.instant().getEpochSecond();
        return Instant.ofEpochSecond(seconds - seconds % 10);
    }
}
