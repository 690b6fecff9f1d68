package io.quiesce.web.live;

import io.quiesce.web.evidence.DrainChart;
import io.quiesce.web.evidence.TimelineSpan;
import io.quiesce.web.history.OpenTask;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunInstance;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * How far a run has come. It is read once, and several parts of a {@link LiveRun} are made from it.
 *
 * @param labels maps an activity's id to its label
 * @param series null unless the run is a series that has listed its turns
 * @param partOf the id of the series that has started the run; usually null
 */
record RunProgress(
        RunFacts run,
        UnaryOperator<String> labels,
        List<RunInstance> instances,
        List<OpenTask> tasks,
        List<TimelineSpan> spans,
        List<String> drains,
        @Nullable DrainChart latestDrain,
        @Nullable SeriesView series,
        @Nullable String partOf) {

    boolean hasIncident() {
        return instances.stream().anyMatch(instance -> !instance.incidents().isEmpty());
    }

    Optional<DrainChart> awaitedDrain() {
        return Optional.ofNullable(latestDrain).filter(drain -> drain.isInProgress(spans));
    }
}
