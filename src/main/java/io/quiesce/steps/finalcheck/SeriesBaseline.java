package io.quiesce.steps.finalcheck;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.api.FinalCheck.Verdict;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.run.finalcheck.EarlierDifferences;
import io.quiesce.run.finalcheck.FinalCheckRecord;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.finalcheck.Intent;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.steps.drawn.StatusChecks;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Compares a cluster with the plan of a series, so that a loss between two nodes is seen. An application often dies
 * some minutes after a bad patch. Thread-safe.
 */
@Component
record SeriesBaseline(FinalChecks records, ChildRuns children, SeriesStore store, StatusChecks checks) {

    /** Returns the nodes of the series' latest turn that has succeeded. */
    List<String> nodesDoneLast(Run run) {
        return findSeries(run.id()).flatMap(series -> store.find(series.runId())).stream()
                .flatMap(series -> series.turns(TurnState.DONE).stream())
                .max(Comparator.comparing(
                        turn -> Objects.requireNonNull(turn.child()).startedAt()))
                .map(turn -> turn.turn().nodes())
                .orElse(List.of());
    }

    /**
     * Returns what has been lost since the plan of the run's series, and has not been reported yet. Before the first
     * turn that is not the series' doing, so it is only noted.
     */
    List<Compared> findLosses(Run run, Snapshot now, Set<String> scope) {
        FinalCheckRecord series = findSeries(run.id()).orElse(null);
        Snapshot planned = series == null ? null : series.before();
        if (series == null || planned == null) {
            return List.of();
        }
        List<ChildRun> earlier = children.findByParent(series.runId()).stream()
                .filter(child -> !child.planOnly() && !child.id().equals(run.id()))
                .toList();
        boolean isFirst = earlier.isEmpty();
        return EarlierDifferences.losses(
                        planned, now, scope, intent(series.runId(), run), checks.onlyNoted(run, now.checks()))
                .stream()
                .filter(row -> series.known().stream().noneMatch(known -> EarlierDifferences.isSame(known, row)))
                .map(row -> isFirst ? EarlierDifferences.asNote(row) : row)
                .toList();
    }

    /** Tells the series what a turn has reported, in its plan or in its final check. Safe to repeat. */
    void remember(FinalCheckRecord turn, FinalCheck result) {
        Stream<Compared> reported = Stream.concat(
                turn.known().stream(),
                result.rows().stream()
                        .filter(row -> row.verdict() == Verdict.lost || row.verdict() == Verdict.intended));
        findSeries(turn.runId())
                .ifPresent(series -> records.save(series.withKnown(Stream.concat(series.known().stream(), reported)
                        .distinct()
                        .toList())));
    }

    /**
     * A series does not answer for the nodes of a run that has failed, since a person has decided about those. Nor does
     * it for those of a runbook that is not meant to bring them back.
     */
    Intent intent(String seriesId, Run run) {
        Set<String> nodes = store.find(seriesId).stream()
                .flatMap(series -> series.turns().stream())
                .filter(this::mayStayOut)
                .flatMap(turn -> turn.turn().nodes().stream())
                .collect(Collectors.toSet());
        // such a run may have left a service group offline, which belongs to no node
        Set<String> names = run.openChanges().onNodes(nodes).stream()
                .filter(change -> !change.is(OpenChange.APPLICATION))
                .map(OpenChange::name)
                .collect(Collectors.toSet());
        return new Intent(nodes, names, Set.of());
    }

    private boolean mayStayOut(TurnProgress turn) {
        ChildRun child = turn.child();
        if (child == null || child.endedAt() == null) {
            // a turn that is repeated begins with what its failed run has left
            return turn.attempt() > (child == null ? 0 : 1);
        }
        return !child.good() || records.find(child.id()).purpose() != RunPurpose.REBOOT;
    }

    private Optional<FinalCheckRecord> findSeries(String runId) {
        return children.find(runId)
                .map(child -> records.find(child.parentId()))
                .filter(parent -> parent.purpose() == RunPurpose.SERIES);
    }
}
