package io.quiesce.runs;

import io.quiesce.runs.LiveRun.Facts;
import io.quiesce.runs.SearchChoices.End;
import io.quiesce.runs.SearchChoices.Ends;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/**
 * Finds the run that determines a cluster's state: the latest one that left something to bring back, or else the latest
 * one. For example, an aborted service check must not hide that an earlier run switched a server off.
 */
@Component
final class LastRuns {

    /** How many ended runs of each cluster are examined. */
    private static final int LOOKED_AT = 5;

    private final RunSearch search;
    private final RunList runs;
    private final SearchChoices choices;

    LastRuns(RunSearch search, RunList runs, SearchChoices choices) {
        this.search = search;
        this.runs = runs;
        this.choices = choices;
    }

    /** Maps each cluster to the run that determines its state. Clusters without an ended run have no entry. */
    Map<String, Facts> all(Ends ends) {
        return telling(search.lastEnded("", LOOKED_AT), ends);
    }

    /** Returns the ids of the runs that {@link #all} finds. */
    Set<String> ids() {
        return all(choices.ends()).values().stream().map(Facts::id).collect(Collectors.toCollection(HashSet::new));
    }

    /** Whether this run still determines its cluster's state, because no later run has superseded it. */
    boolean tells(Facts run) {
        return Optional.ofNullable(telling(search.lastEnded(run.cluster(), LOOKED_AT), choices.ends())
                        .get(run.cluster()))
                .filter(last -> last.id().equals(run.id()))
                .isPresent();
    }

    private Map<String, Facts> telling(Map<String, List<String>> ended, Ends ends) {
        Map<String, Facts> facts = runs
                .facts(ended.values().stream().flatMap(Collection::stream).toList())
                .stream()
                .collect(Collectors.toMap(Facts::id, Function.identity()));
        Map<String, Facts> telling = new HashMap<>();
        ended.forEach((cluster, ids) -> telling(
                        ids.stream().map(facts::get).filter(Objects::nonNull).toList(), ends)
                .ifPresent(run -> telling.put(cluster, run)));
        return telling;
    }

    /** @param ended the ended runs of one cluster, the latest first */
    static Optional<Facts> telling(List<Facts> ended, Ends ends) {
        Set<String> cleared = new HashSet<>();
        for (Facts run : ended) {
            Optional<End> end = ends.of(run);
            Optional<String> next = end.flatMap(End::next);
            boolean isOpen = next.filter(
                            runbook -> !cleared.contains(runbook) && !cleared.contains(runbook + "/" + run.node()))
                    .isPresent();
            if (isOpen) {
                return Optional.of(run);
            }
            Tone tone = Answer.tone(run, end);
            if (tone == Tone.good || tone == Tone.remarks) {
                cleared.add(run.runbook().key() + (run.node().isEmpty() ? "" : "/" + run.node()));
            }
        }
        return ended.stream().findFirst();
    }
}
