package io.quiesce.steps.children;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.gate.GateRefusal;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.PlannedChild;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.steps.lifecycle.ChildRunControl;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.springframework.stereotype.Component;

/** Each round decides from the stored series alone, so the step may be repeated at any point. */
@Described(
        name = "Run series",
        internal = true,
        text = "Starts the runs of the approved series, node by node or tier by tier. It fails at the first run that"
                + " does not succeed, and ends early for a pause. Reached again, it continues.",
        sets = {
            @Described.Sets(name = "seriesPaused", text = "true if a person must resume the series"),
            @Described.Sets(name = "allNodesDone", text = "true if no node is left"),
            @Described.Sets(name = "seriesProgress", text = "the progress of the series, as text")
        },
        plan = true)
@Component
record RunSeries(
        SeriesStore store,
        ChildRunControl childRunControl,
        ChildRuns childRuns,
        Inventory inventory,
        SiteRound site,
        PlanRuns planRuns,
        TurnLosses losses,
        FailedTurns failedTurns)
        implements Step {

    /** The end of a child wakes the step at once. The poll catches missed wake-ups, and requests such as a pause. */
    static final Duration POLL = Duration.ofSeconds(1);

    @Override
    public Outcome run(Run run) {
        if (run.round() == 0) {
            run.approvedPlan(SeriesPlan.class);
        } else if (waitsForItsOnlyChild(run)) {
            return Outcome.again(POLL);
        }
        Series series = series(run);
        Series.Pause paused = series.paused();
        if (paused != null && paused.workId().equals(run.workId())) {
            return ended(series, true);
        }
        if (paused != null || series.begunAt() == null) {
            store.markRunning(run.id());
        }
        if (series.coversSite()) {
            site.prepare(run, series);
            return move(run, series(run));
        }
        return move(run, series);
    }

    /**
     * Lets most rounds return without loading every turn. Never true for a site, where another cluster of the tier may
     * still have to be started.
     */
    private boolean waitsForItsOnlyChild(Run run) {
        return inventory.site(run.clusterName()).isEmpty()
                && !childRuns.activeIds(run.id()).isEmpty();
    }

    private Outcome move(Run run, Series series) {
        SeriesMove next = SeriesMove.of(series, run.now());
        boolean goesOn = next == SeriesMove.BEGIN || next == SeriesMove.REST;
        return switch (goesOn && losses.needsPause(series) ? SeriesMove.PAUSE : next) {
            case FOLLOW -> follow(run, series);
            case ASK ->
                site.skipsRefusedLayout(run, series) || site.awaitsDeadline(run, series)
                        ? Outcome.again(POLL)
                        : failedTurns
                                .next(name(), series)
                                .orElseGet(() -> end(run, series, "The series stops after a failed patch. "));
            case END -> end(run, series, "");
            case END_LATE -> end(run, series, "It is too late to start another node. ");
            case PAUSE -> {
                store.pause(series, run.workId());
                losses.markReported(series);
                yield ended(series, true);
            }
            case REST -> Outcome.again(POLL);
            case BEGIN -> {
                series.next().forEach(turn -> store.begin(run.id(), turn.name()));
                yield move(run, series(run));
            }
        };
    }

    private Outcome follow(Run run, Series series) {
        for (TurnProgress turn : series.turns(TurnState.RUNNING)) {
            if (turn.child() == null
                    && !site.isBusy(run, turn)
                    && ((series.coversSite() && site.endsWithoutRun(run, turn)) || !start(run, series, turn))) {
                return move(run, series(run));
            }
        }
        return Outcome.again(POLL);
    }

    /** Returns false if the start is refused. */
    private boolean start(Run run, Series series, TurnProgress turn) {
        PlannedChild planned = run.approvedPlan(SeriesPlan.class)
                .findChild(turn.turn())
                .orElseThrow(() ->
                        GateRefusal.NOT_IN_PLAN.because("The approved plan does not have %s.".formatted(turn.name())));
        try {
            ChildRun child = turn.turn().hasOwnPlan()
                    ? childRunControl.start(run, turn.childKey(), planned)
                    : childRunControl.startUnplanned(
                            run,
                            turn.childKey(),
                            turn.turn().runbook(series.runbook()),
                            planRuns.variables(run.lock(), series, turn.turn()));
            run.note("The run %s was started for %s.".formatted(child.id(), turn.name()));
            return true;
        } catch (RuntimeException problem) {
            RequestRefused refusal = RequestRefused.findInCauses(problem).orElseThrow(() -> problem);
            store.saveRefusal(run.id(), turn.name(), String.valueOf(refusal.getMessage()));
            return false;
        }
    }

    private Outcome end(Run run, Series series, String why) {
        List<String> left = series.nodesLeft();
        if (!left.isEmpty()) {
            run.note(Finding.abridged("%sLeft for a later series: %s.".formatted(why, Naming.all(left))));
        }
        return ended(series, false);
    }

    private Outcome ended(Series series, boolean paused) {
        return Outcome.done(Map.of(
                "seriesPaused",
                paused,
                "allNodesDone",
                series.nodesLeft().isEmpty(),
                "seriesProgress",
                losses.sentence(series) + SeriesSentences.progress(series)));
    }

    private Series series(Run run) {
        return store.find(run.id())
                .orElseThrow(() -> new IllegalStateException("the run %s has no series".formatted(run.id())));
    }
}
