package io.quiesce.web.control;

import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.web.history.RunFacts;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.springframework.stereotype.Component;

/** Finds the button and the values of a new series for the nodes that an ended one has left. Thread-safe. */
@Component
public final class RemainingNodes {

    private static final String PURPOSE =
            "A new series with the same options, which does the whole job on each node that is not done. You see its plan first.";
    private static final String NOT_AFTER = "notAfter";

    private final SeriesStore store;
    private final RepeatedRun again;
    private final Clock clock;

    RemainingNodes(SeriesStore store, RepeatedRun again, Clock clock) {
        this.store = store;
        this.again = again;
        this.clock = clock;
    }

    /** Returns empty unless the run is the latest series of its kind, has ended, and has left nodes. */
    public Optional<StartButton> button(RunFacts run) {
        return store.of(run.id())
                .filter(series -> !run.isActive()
                        && !series.ofSite()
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

    /** Returns the nodes that a series has left. Empty for any other run. */
    public List<String> nodes(String runId) {
        return store.of(runId).map(Series::nodesLeft).orElse(List.of());
    }

    private boolean isLatest(Series series) {
        return store.before("", series.cluster(), series.runbook())
                .filter(latest -> latest.runId().equals(series.runId()))
                .isPresent();
    }

    private static String label(Series series) {
        int left = series.nodesLeft().size();
        return "Continue with " + (left == 1 ? series.nodesLeft().get(0) : "the %d nodes left".formatted(left));
    }

    /** Drops a dated {@code notAfter} that has passed, since it could only block the plan. A time of day recurs. */
    public Map<String, Object> values(String runId) {
        Map<String, Object> values = again.values(runId);
        values.put("onlyRemaining", true);
        boolean isDated = values.get(NOT_AFTER) instanceof TypedValue given
                && String.valueOf(given.getValue()).contains("-");
        if (isDated && store.of(runId).orElseThrow().pace().isTooLate(clock.instant())) {
            values.remove(NOT_AFTER);
        }
        return values;
    }
}
