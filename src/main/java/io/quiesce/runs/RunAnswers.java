package io.quiesce.runs;

import io.quiesce.runs.Answer.Next;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.work.Work;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Makes the summary at the top of a run's page, and chooses the runbook to offer next. Thread-safe. */
@Component
final class RunAnswers {

    private final RunList runs;
    private final LastRuns lastRuns;
    private final SameAgain again;
    private final SearchChoices startable;
    private final Work work;
    private final Clock clock;

    RunAnswers(RunList runs, LastRuns lastRuns, SameAgain again, SearchChoices startable, Work work, Clock clock) {
        this.runs = runs;
        this.lastRuns = lastRuns;
        this.again = again;
        this.startable = startable;
        this.work = work;
        this.clock = clock;
    }

    Answer of(RunProgress progress) {
        Facts run = progress.run();
        Answer answer = Answer.of(
                run,
                progress.tasks(),
                progress.hasIncident(),
                progress.latestDrain(),
                progress.spans(),
                startable.ends(),
                now());
        if (run.goesOn()) {
            return work.waitsForTurn(run.id()) ? answer.waitingForTurn() : answer;
        }
        return withOffer(runs.keptOnline(run.id()).map(answer::because).orElse(answer), run);
    }

    private Answer withOffer(Answer answer, Facts run) {
        Optional<Next> repetition = again.of(run);
        if (repetition.isPresent() && again.isLast(run)) {
            return answer.followedBy(repetition.get());
        }
        return answer.next() == null || lastRuns.tells(run) ? answer : answer.longAgo();
    }

    /** Rounds down to ten seconds, because every change in a sentence sends onlookers a new event. */
    private Instant now() {
        long seconds = clock.instant().getEpochSecond();
        return Instant.ofEpochSecond(seconds - seconds % 10);
    }
}
