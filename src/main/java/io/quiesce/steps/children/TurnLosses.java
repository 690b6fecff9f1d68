package io.quiesce.steps.children;

import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.Memo;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Pauses a series once for each turn whose final check found a loss, such as a stopped service. Thread-safe. */
@Component
record TurnLosses(OutstandingItems outstandingItems, Memos memos) {

    private static final Memo<List<String>> REPORTED = Memo.ofNames("run whose loss has paused the series");

    private static final int MAX_NAMED = 3;

    /** Never true for a site, whose later tiers should not stay off because of a warning. */
    boolean needsPause(Series series) {
        return !series.coversSite()
                && !sentence(series).isEmpty()
                && !memos.forRun(series.runId())
                        .get(REPORTED)
                        .contains(lastDone(series).orElseThrow().id());
    }

    void markReported(Series series) {
        lastDone(series).ifPresent(child -> memos.forRun(series.runId()).set(REPORTED, List.of(child.id())));
    }

    /** Describes the losses of the latest completed turn, with a trailing space; empty if it had none. */
    String sentence(Series series) {
        return lastDone(series)
                .map(child -> {
                    List<String> losses = outstandingItems.findObjects(child.id(), OutstandingKind.FINAL_CHECK);
                    return losses.isEmpty()
                            ? ""
                            : "The final check of %s found that %s. "
                                    .formatted(TurnProgress.nameOf(child), Naming.firstFew(losses, MAX_NAMED));
                })
                .orElse("");
    }

    private static Optional<ChildRun> lastDone(Series series) {
        return series.turns(TurnState.DONE).stream()
                .flatMap(turn -> Stream.ofNullable(turn.child()))
                .max(Comparator.comparing(ChildRun::startedAt));
    }
}
