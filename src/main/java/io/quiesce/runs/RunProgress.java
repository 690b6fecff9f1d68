package io.quiesce.runs;

import io.quiesce.runs.LiveRun.Drain;
import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.LiveRun.Instance;
import io.quiesce.runs.LiveRun.OpenTask;
import io.quiesce.runs.LiveRun.Span;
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
        String rootId,
        Facts run,
        UnaryOperator<String> labels,
        List<Instance> instances,
        List<OpenTask> tasks,
        List<Span> spans,
        List<String> drains,
        @Nullable Drain latestDrain) {

    boolean hasIncident() {
        return instances.stream().anyMatch(instance -> !instance.incidents().isEmpty());
    }

    Optional<Drain> awaitedDrain() {
        return Optional.ofNullable(latestDrain).filter(drain -> drain.isAtWork(spans));
    }
}
