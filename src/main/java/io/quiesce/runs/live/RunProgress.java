package io.quiesce.runs.live;

import io.quiesce.runs.evidence.DrainChart;
import io.quiesce.runs.evidence.TimelineSpan;
import io.quiesce.runs.history.OpenTask;
import io.quiesce.runs.history.RunFacts;
import io.quiesce.runs.history.RunInstance;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How far a run has come. It is read once, and several parts of a {@link LiveRun} are made from it.
 *
 * @param labels maps an activity's id to its label
 */
record RunProgress(
        RunFacts run,
        UnaryOperator<String> labels,
        List<RunInstance> instances,
        List<OpenTask> tasks,
        List<TimelineSpan> spans,
        List<String> drains,
        @Nullable DrainChart latestDrain) {

    boolean hasIncident() {
        return instances.stream().anyMatch(instance -> !instance.incidents().isEmpty());
    }

    Optional<DrainChart> awaitedDrain() {
        return Optional.ofNullable(latestDrain).filter(drain -> drain.isAtWork(spans));
    }
}
