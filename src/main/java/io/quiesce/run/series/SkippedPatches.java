package io.quiesce.run.series;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.StepFailures;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.plan.SharedSteps;
import java.util.List;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Lets whoever skips the failed patch of a node decide with that answer whether its series goes on, so that the series
 * need not ask again. The choice is a decision of the series. Thread-safe.
 */
@Component
public final class SkippedPatches {

    public static final String STOP = "stop";
    public static final String CONTINUE = "continue";

    private final SeriesStore store;
    private final ChildRuns children;
    private final StepFailures failures;
    private final Decisions decisions;
    private final Transcript transcript;

    SkippedPatches(
            SeriesStore store, ChildRuns children, StepFailures failures, Decisions decisions, Transcript transcript) {
        this.store = store;
        this.children = children;
        this.failures = failures;
        this.decisions = decisions;
        this.transcript = transcript;
    }

    /** @param next the turn with which the series would go on; empty after the last one */
    public record Offer(String series, String turn, Optional<String> next) {}

    /** Returns empty unless the run is a node's turn in a series, and a skip would now leave that node unpatched. */
    public Optional<Offer> findOffer(String runId) {
        return children.find(runId)
                .filter(any -> failures.findLatest(runId)
                        .filter(failed -> failed.bean().equals(SharedSteps.PATCH_HOSTS))
                        .filter(failed -> Decision.namesWork(failed.failure().objects()))
                        .isPresent())
                .flatMap(child -> store.find(child.parentId())
                        .filter(series -> !series.coversSite())
                        .map(series -> new Offer(
                                series.runId(),
                                TurnProgress.nameOf(child),
                                series.first(TurnState.WAITING).map(TurnProgress::name))));
    }

    /** @param choice {@link #STOP} or {@link #CONTINUE} */
    public void record(Offer offer, String choice, String person) {
        transcript.recordSteering(
                offer.series(),
                SeriesControl.WHERE,
                person,
                choice,
                choice.equals(STOP) ? "to end the series" : "to go on",
                offer.turn(),
                event -> event.withNode(offer.turn()));
    }

    /** Returns what was chosen with the skip of this child's patch; empty if a person has had to answer it since. */
    public Optional<Decision> findChoice(ChildRun child) {
        List<Decision> ofChild = decisions.findByRun(child.id());
        if (ofChild.isEmpty()) {
            return Optional.empty();
        }
        Decision last = ofChild.getLast();
        return decisions
                .forRun(child.parentId())
                .findLatest(decision -> decision.taskId().isEmpty()
                        && (decision.is(STOP) || decision.is(CONTINUE))
                        && !decision.at().isBefore(last.at()))
                .filter(any -> last.skipsWork() && last.step().equals(SharedSteps.PATCH_HOSTS));
    }
}
