package io.quiesce.web.live;

import io.quiesce.core.basics.Durations;
import io.quiesce.web.control.RepeatedRun;
import io.quiesce.web.history.ActivityQueries;
import io.quiesce.web.history.Period;
import io.quiesce.web.history.RunFacts;
import io.quiesce.web.history.RunList;
import io.quiesce.web.history.RunSearch;
import io.quiesce.web.history.RunbookEnds;
import io.quiesce.web.history.StartableRunbooks;
import io.quiesce.web.history.Tone;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Finds out how long the last comparable run took. Thread-safe. */
@Component
public final class LastDurations {

    private static final int CANDIDATES = 5;
    private static final String ONLY_REMAINING = "onlyRemaining";

    /** The start values that change how much there is to do. */
    private static final Set<String> OPTIONS =
            Set.of("patch", "onlyIfNeeded", "onlyNodes", "batchBy", "pauseBetween", "powerOffBackend", ONLY_REMAINING);

    private final RunSearch search;
    private final RunList runs;
    private final RepeatedRun again;
    private final ActivityQueries activities;
    private final StartableRunbooks startable;

    LastDurations(
            RunSearch search,
            RunList runs,
            RepeatedRun again,
            ActivityQueries activities,
            StartableRunbooks startable) {
        this.search = search;
        this.runs = runs;
        this.again = again;
        this.activities = activities;
        this.startable = startable;
    }

    /**
     * Returns a sentence for the plan of this run; empty if there is no comparable one. That is an earlier run of the
     * same runbook on the same cluster, with the same options, which did all its work. Its time waiting for people does not count.
     */
    public Optional<String> sentence(String runId) {
        return runs.find(runId).flatMap(this::sentence);
    }

    Optional<String> sentence(RunFacts run) {
        List<String> ids = search.latestEnded(run.runbook().key(), run.cluster(), run.started(), CANDIDATES);
        Map<String, String> options = ids.isEmpty() ? Map.of() : optionsOf(run);
        RunbookEnds ends = startable.ends();
        return runs.facts(ids).stream()
                .filter(earlier -> earlier.tone(ends.findReachedBy(earlier)) == Tone.good)
                .filter(earlier -> !options.containsKey(ONLY_REMAINING)
                        && optionsOf(earlier).equals(options))
                .findFirst()
                .map(earlier -> "Last time, this took %s.".formatted(Durations.roughText(workingTime(earlier))));
    }

    private Map<String, String> optionsOf(RunFacts run) {
        Map<String, String> options = again.texts(run.id());
        options.keySet().retainAll(OPTIONS);
        options.values().removeAll(Set.of("", "false"));
        return options;
    }

    private Duration workingTime(RunFacts run) {
        return new Period(run.started(), Objects.requireNonNull(run.ended()))
                .lengthWithout(activities.waitsForPeople(run.id()));
    }
}
