package io.quiesce.steps.children;

import io.quiesce.core.basics.Starter;
import io.quiesce.core.facts.Finding;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.series.Listing;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.RunAborts;
import io.quiesce.steps.support.JavaStack;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Keeps a cluster whose layout its shutdown refuses from holding up the other clusters of its site. Thread-safe. */
@Component
record RefusedLayouts(List<JavaStack> stacks, Plans plans, SeriesStore store, RunAborts aborts) {

    /** Takes these clusters out of a site whose turns are planned, with a warning for each. False if there is none. */
    boolean dropPlanned(Run run, Series series) {
        List<Turn> turns = new ArrayList<>();
        List<Finding> findings = new ArrayList<>(store.findings(run.id()));
        for (TurnProgress turn : series.turns()) {
            findReason(turn.planRun(), turn.turn())
                    .ifPresentOrElse(
                            reason -> findings.add(Finding.needsConsent(turn.name(), SiteCode.LAYOUT_STAYS_ON, reason)),
                            () -> turns.add(turn.turn()));
        }
        if (turns.size() == series.turns().size()) {
            return false;
        }
        if (turns.isEmpty()) {
            findings.add(Finding.blocks(series.cluster(), SiteCode.NO_CLUSTER));
        }
        store.saveTurns(
                run.lock(), run.workId(), new Listing(series.runbook(), turns, List.of(), findings), series.pace());
        return true;
    }

    /** Ends the runs of such clusters that were planned only at their turn. They have changed nothing. */
    void abortRuns(Series series) {
        for (TurnProgress turn : series.turns(TurnState.RUNNING)) {
            findReason(turn)
                    .ifPresent(reason -> aborts.tryToAbort(
                            Objects.requireNonNull(turn.child()).id(), Starter.QUIESCE, reason));
        }
    }

    /** Returns why the turn's own run has refused its cluster. */
    Optional<String> findReason(TurnProgress turn) {
        return turn.turn().hasOwnPlan() ? Optional.empty() : findReason(turn.child(), turn.turn());
    }

    private Optional<String> findReason(@Nullable ChildRun child, Turn turn) {
        return stacks.stream()
                .filter(stack -> stack.stack().shutdownRunbook().equals(turn.runbook("")))
                .flatMap(stack -> stack.refusedLayouts().stream())
                .flatMap(code -> Stream.ofNullable(child)
                        .flatMap(own -> plans.find(own.id()).stream())
                        .flatMap(plan -> plan.findings().stream())
                        .filter(finding -> code.id().equals(finding.code())))
                .map(Finding::text)
                .findFirst();
    }
}
