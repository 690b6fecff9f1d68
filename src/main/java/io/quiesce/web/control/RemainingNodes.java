package io.quiesce.web.control;

import static io.quiesce.web.control.RepeatedRun.NOT_AFTER;

import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.web.history.RunFacts;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.springframework.stereotype.Component;

/** Offers to continue an ended series: builds the button and start variables for its unfinished nodes. Thread-safe. */
@Component
public final class RemainingNodes {

    private static final String PURPOSE =
            "A new series with the same options, which does the whole job on each node that is not done. You see its plan first.";

    private final SeriesStore store;
    private final RepeatedRun again;
    private final Clock clock;

    RemainingNodes(SeriesStore store, RepeatedRun again, Clock clock) {
        this.store = store;
        this.again = again;
        this.clock = clock;
    }

    /**
     * Returns empty unless the run is the cluster's latest series of its runbook, and has ended with unfinished nodes.
     */
    public Optional<StartButton> button(RunFacts run) {
        return store.find(run.id())
                .filter(series -> !run.isActive()
                        && !series.coversSite()
                        && !series.nodesLeft().isEmpty()
                        && isLatest(series))
                .flatMap(series -> again.button(run)
                        .map(repeat -> new StartButton(
                                label(series),
                                PURPOSE,
                                repeat.runbook(),
                                repeat.node(),
                                "/runs/%s/remaining".formatted(run.id()))));
    }

    /** Returns the unfinished nodes of a series; empty for any other run. */
    public List<String> nodes(String runId) {
        return store.find(runId).map(Series::nodesLeft).orElse(List.of());
    }

    private boolean isLatest(Series series) {
        return store.findPrevious("", series.cluster(), series.runbook())
                .filter(latest -> latest.runId().equals(series.runId()))
                .isPresent();
    }

    private static String label(Series series) {
        int left = series.nodesLeft().size();
        return "Continue with " + (left == 1 ? series.nodesLeft().get(0) : "the %d nodes left".formatted(left));
    }

    /**
     * Returns the start variables of the new series. A {@code notAfter} with a past date is dropped, because it would
     * block the plan. A plain time of day is kept, because it recurs.
     */
    public Map<String, Object> values(String runId) {
        Map<String, Object> values = again.values(runId);
        values.put("onlyRemaining", true);
        boolean isDated = values.get(NOT_AFTER) instanceof TypedValue given
                && String.valueOf(given.getValue()).contains("-");
        if (isDated && store.find(runId).orElseThrow().pace().isTooLate(clock.instant())) {
            values.remove(NOT_AFTER);
        }
        return values;
    }
}
