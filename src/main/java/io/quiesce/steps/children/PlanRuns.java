package io.quiesce.steps.children;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.Readiness.Answer;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.Memos;
import io.quiesce.run.lock.ReadOnlyRun;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.ReadOnlyStarts;
import io.quiesce.steps.lifecycle.ChildRunControl;
import io.quiesce.steps.lifecycle.SeriesOptions;
import io.quiesce.steps.support.Placeholders;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Starts the plan-only runs of a series, a few at a time, and collects their plans. */
@Component
record PlanRuns(
        SeriesStore store,
        ChildRunControl childRunControl,
        ReadOnlyRuns readOnlyRuns,
        Plans plans,
        SiteTurns siteTurns,
        ReadOnlyStarts starts,
        Memos memos) {

    /** Limits the concurrent plan-only runs: they often probe the same node, and other runs need threads too. */
    static final int AT_ONCE = 4;

    /**
     * Starts the next plan-only runs, and returns whether any is active. Once planning has failed for one turn, no more
     * are started: the series is blocked anyway, and each further run might wait for the same timeout.
     */
    boolean advance(Run run) {
        Series series = withTurnsToPlan(run);
        boolean isActive = series.turns().stream().anyMatch(turn -> turn.planRun() != null && !hasEnded(turn));
        if (!findPlanningFailures(series).isEmpty()) {
            return isActive;
        }
        for (TurnProgress turn : series.turns()) {
            if (turn.planRun() == null && turn.turn().hasOwnPlan()) {
                if (!start(run, series, turn.turn())) {
                    return isActive;
                }
                isActive = true;
            }
        }
        return !series.turns().isEmpty();
    }

    /** Marks the turns whose plans have arrived, and returns the series with the next few turns. */
    private Series withTurnsToPlan(Run run) {
        while (true) {
            Series series = store.withTurnsToPlan(run.id(), AT_ONCE).orElseThrow();
            List<TurnProgress> planned = series.turns().stream()
                    .filter(turn -> !turn.turn().hasOwnPlan() || hasEnded(turn))
                    .toList();
            if (planned.isEmpty() || !findPlanningFailures(series).isEmpty()) {
                return series;
            }
            planned.forEach(turn -> store.markPlanned(run.id(), turn.name()));
        }
    }

    private static boolean hasEnded(TurnProgress turn) {
        return turn.planRun() != null && turn.planRun().endedAt() != null;
    }

    /** Returns the start variables of a turn's runs. */
    Map<String, Object> variables(ClusterLock lock, Series series, Turn turn) {
        String runbook = turn.runbook(series.runbook());
        String cluster = series.coversSite() ? turn.name() : lock.cluster();
        Map<String, Object> variables = furtherFields(lock, runbook, cluster);
        variables.putAll(
                series.coversSite()
                        ? siteTurns.settingsFor(runbook, lock)
                        : new SeriesOptions(lock.settings()).childVariables(turn.nodes()));
        variables.put("cluster", cluster);
        variables.put("reason", lock.reason());
        return variables;
    }

    private boolean start(Run run, Series series, Turn turn) {
        try {
            childRunControl.plan(
                    run, series.planKey(turn), turn.runbook(series.runbook()), variables(run.lock(), series, turn));
            return true;
        } catch (RuntimeException problem) {
            RequestRefused refusal = RequestRefused.findInCauses(problem).orElseThrow(() -> problem);
            store.saveRefusal(series.runId(), turn.name(), String.valueOf(refusal.getMessage()));
            return false;
        }
    }

    /** Returns the parent's values for the fields that an editor has added to the child's start form. */
    private Map<String, Object> furtherFields(ClusterLock parent, String runbook, String cluster) {
        Map<String, Object> fields = new HashMap<>();
        for (String name : starts.furtherFields(runbook, cluster)) {
            List<String> given =
                    memos.forRun(parent.runId()).get(Placeholders.GIVEN).getOrDefault(name, List.of());
            if (!given.isEmpty()) {
                fields.put(name, given.size() == 1 ? given.get(0) : given);
            }
        }
        return fields;
    }

    /** Returns a blocking finding for each turn whose run was refused, or has ended without an answer. */
    List<Finding> findPlanningFailures(Series series) {
        Map<String, ReadOnlyRun> runs = new HashMap<>();
        readOnlyRuns
                .findAll(series.turns().stream()
                        .flatMap(turn -> Stream.ofNullable(turn.planRun()))
                        .map(ChildRun::id)
                        .toList())
                .forEach(planRun -> runs.put(planRun.id(), planRun));
        List<Finding> findings = new ArrayList<>();
        for (TurnProgress turn : series.turns()) {
            ChildRun child = turn.planRun();
            ReadOnlyRun planRun = child == null ? null : runs.get(child.id());
            if (!turn.refusal().isEmpty()) {
                findings.add(Finding.blocks(turn.name(), SeriesCode.NO_PLAN, turn.refusal()));
            } else if (planRun != null
                    && planRun.endedAt() != null
                    && (planRun.answer() == null || planRun.answer() == Answer.UNKNOWN)) {
                String why = planRun.answer() == null ? "Its run was aborted or deleted." : planRun.why();
                findings.add(Finding.blocks(turn.name(), SeriesCode.NO_PLAN, why));
            }
        }
        return findings;
    }

    /** Returns the available child plans, in the order of their turns. */
    List<ChildPlan> plans(Series series) {
        return series.turns().stream()
                .flatMap(turn -> turn.turn().hasOwnPlan()
                        ? Stream.ofNullable(turn.planRun())
                                .flatMap(planRun -> plans.find(planRun.id()).stream())
                                .map(plan -> ChildPlan.of(turn.turn(), plan))
                        : Stream.of(ChildPlan.none(turn.turn())))
                .toList();
    }
}
