package io.quiesce.steps.children;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.row.RunRow;
import io.quiesce.run.row.RunRows;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesControl;
import io.quiesce.run.series.SkippedPatches;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Failure;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.steps.lifecycle.RetryOncePassed;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/** Says what a series does about a turn whose run has not succeeded. Thread-safe. */
@Component
record FailedTurns(
        OpenChanges changes,
        RunRows rows,
        Transcript transcript,
        StepFailures failures,
        Decisions decisions,
        SeriesControl control,
        SkippedPatches skippedPatches) {

    /**
     * Takes the turn back if it was not allowed to begin, or if Quiesce has rejected its plan to make a new one. Follows the choice of whoever skipped
     * its patch, if nothing else is wrong with the node. Otherwise a person is asked.
     *
     * @return empty if the series is to end
     */
    Optional<Outcome> next(String step, Series series) {
        TurnProgress failed = series.first(TurnState.FAILED).orElseThrow();
        List<OpenChange> open =
                changes.findOnNodes(series.cluster(), failed.turn().nodes());
        ChildRun child = failed.child();
        if (child == null) {
            return Optional.of(Outcome.failed(SeriesSentences.failure(step, failed, "", open)));
        }
        if (!series.coversSite()
                && (wasMissed(child) || RetryOncePassed.hasRejected(decisions.findByRun(child.id())))) {
            transcript.write(() -> control.repeat(child));
            return Optional.of(Outcome.again(Duration.ZERO));
        }
        Optional<Decision> chosen = skippedPatches
                .findChoice(child)
                .filter(any -> open.stream().allMatch(change -> change.is(OpenChange.FAILED_PATCH)));
        if (chosen.isEmpty()) {
            return Optional.of(ask(step, failed, child, open));
        }
        if (chosen.get().is(SkippedPatches.STOP)) {
            return Optional.empty();
        }
        transcript.write(() -> control.skipFailed(series.runId(), chosen.get().person()));
        return Optional.of(Outcome.again(Duration.ZERO));
    }

    private boolean wasMissed(ChildRun child) {
        return rows.findByIds(List.of(child.id())).values().stream()
                .anyMatch(run -> RunRow.MISSED.equals(run.outcome()));
    }

    private Outcome ask(String step, TurnProgress failed, ChildRun child, List<OpenChange> open) {
        Optional<Failure> refusal = failures.findReturn(child.id());
        String howItEnded = SeriesSentences.howItEnded(
                Optional.ofNullable(rows.findByIds(List.of(child.id())).get(child.id()))
                        .map(RunRow::ending),
                transcript.forRun(child.id()).lastDecisions(1).stream()
                        .filter(last -> refusal.isEmpty())
                        .toList());
        Failure failure = SeriesSentences.failure(step, failed, howItEnded, open);
        // if a person had to step in, or the return is unfinished, there is more to decide than when to go on
        boolean isOnlyCause =
                open.isEmpty() && decisions.findByRun(child.id()).stream().allMatch(decision -> decision.is("approve"));
        return Outcome.failed(
                refusal.map(why -> failure.withCause(why).withPassing(isOnlyCause ? why.passing() : List.of()))
                        .orElse(failure));
    }
}
