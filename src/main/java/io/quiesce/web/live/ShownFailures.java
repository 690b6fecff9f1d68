package io.quiesce.web.live;

import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.web.evidence.Evidence;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Finds the failure that explains an ended run. Thread-safe. */
@Component
record ShownFailures(Decisions decisions, Evidence evidence) {

    private static final String ABANDON = "abandon";

    /** A series only says that a node has failed, so the failure in that node's run is preferred. */
    Optional<ShownFailure> find(String runId, @Nullable SeriesView series) {
        Stream<String> failedChildren = Stream.ofNullable(series)
                .flatMap(its -> its.turns().stream())
                .filter(turn -> !turn.problem().isEmpty())
                .map(TurnRow::run)
                .flatMap(Stream::ofNullable);
        return Stream.concat(failedChildren, Stream.of(runId))
                .map(this::findOwn)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns the failure at which the run was abandoned, or else the first that was skipped. */
    private Optional<ShownFailure> findOwn(String runId) {
        return decisions.findByRun(runId).stream()
                .filter(decision -> decision.is(ABANDON) || decision.skipsWork())
                .sorted(Comparator.comparing((Decision decision) -> !decision.is(ABANDON)))
                .flatMap(decision -> evidence.formValuesOfTask(runId, decision.taskId()).stream())
                .flatMap(shown -> ShownFailure.of(runId, shown).stream())
                .findFirst();
    }
}
