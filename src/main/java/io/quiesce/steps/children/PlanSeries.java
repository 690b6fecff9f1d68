package io.quiesce.steps.children;

import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.PreflightResult;
import io.quiesce.core.facts.TimeFormat;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.NodeMachine;
import io.quiesce.run.lock.NodeMachines;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.plan.PlanRow;
import io.quiesce.run.plan.PlanView;
import io.quiesce.run.series.Series;
import io.quiesce.run.series.SeriesStore;
import io.quiesce.run.series.Turn;
import io.quiesce.run.series.TurnProgress;
import io.quiesce.run.series.TurnState;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.InputKind;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.Step;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.runbooks.deploy.DiagramFindings;
import io.quiesce.steps.children.SeriesPlan.PlannedTurn;
import io.quiesce.steps.lifecycle.SeriesOptions;
import io.quiesce.steps.machines.BatteryPlans;
import io.quiesce.steps.planning.CompositePreflight;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.planning.ParentApproval;
import io.quiesce.steps.planning.ShownPlan;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

@Described(
        name = "Plan series",
        internal = true,
        text = "Lists the nodes of a series, makes a plan-only run for each, and merges their plans into one. It "
                + "changes nothing.",
        inputs = {
            @Described.Input(
                    name = "runbook",
                    label = "Runbook for one node",
                    group = "What",
                    text = "The id of a deployed runbook that takes the start variable node and has an approval.",
                    kind = InputKind.TEXT,
                    pattern = "[A-Za-z_][A-Za-z0-9._-]{0,254}",
                    message = "is not the id of a process",
                    ofCall = true),
            @Described.Input(
                    name = "nodes",
                    label = "Nodes",
                    group = "Where",
                    text = "all, or roles and names separated by commas. They take their turns in this order.",
                    kind = InputKind.NODES,
                    ofCall = true),
            @Described.Input(
                    name = "lastByCheck",
                    label = "Check that names the last nodes",
                    group = "Where",
                    text = "The label of an earlier check. If it prints node: db-1, then db-1 goes last.",
                    kind = InputKind.TEXT,
                    ofCall = true)
        },
        sets = {
            @Described.Sets(name = "planHash", text = "the fingerprint of the plan"),
            @Described.Sets(name = "planView", text = "the plan, for the form of Approve plan")
        },
        raisesStepFailed = false)
@Component
record PlanSeries(
        SeriesStore store,
        NodeTurns nodeTurns,
        PlanRuns planRuns,
        NewPlans plans,
        DeployedDiagram diagrams,
        DiagramFindings diagramFindings,
        ChildRuns children,
        ParentApproval approval,
        SiteTurns siteTurns,
        BatteryPlans battery,
        RefusedLayouts layouts,
        NodeMachines machines)
        implements CompositePreflight {

    @Override
    public Class<SeriesPlan> planType() {
        return SeriesPlan.class;
    }

    @Override
    public RunPurpose purpose(String runId) {
        return store.find(runId).filter(Series::coversSite).isPresent() ? RunPurpose.OTHER : RunPurpose.SERIES;
    }

    @Override
    public Outcome run(Run run) {
        return makePlan(
                run,
                new SeriesOrder(
                        run.inputs().getOrDefault("runbook", "").strip(),
                        run.inputs().getOrDefault("nodes", ""),
                        run.inputs().getOrDefault("lastByCheck", "").strip(),
                        null));
    }

    @Override
    public boolean isUnderWay(Run run) {
        return store.withTurnsToPlan(run.id(), 1)
                .filter(series -> series.planning().equals(run.workId()))
                .isPresent();
    }

    @Override
    public Outcome repeat(Run run) {
        return makePlan(
                run, plans.findLatest(run.id(), SeriesPlan.class).orElseThrow().order());
    }

    Outcome makePlan(Run run, SeriesOrder order) {
        listTurns(run, order);
        if (planRuns.advance(run)) {
            return Outcome.again(RunSeries.POLL);
        }
        Series series = store.find(run.id()).orElseThrow();
        if (layouts.dropPlanned(run, series)) {
            return makePlan(run, order);
        }
        ShownPlan shown = savePlan(run, order, series);
        return Outcome.done(Map.of("planHash", shown.hash()), Map.of("planView", shown.view()));
    }

    /** Lists and stores the turns. Later rounds of the same work item keep that list. */
    private void listTurns(Run run, SeriesOrder order) {
        Optional<Series> stored = store.withTurnsToPlan(run.id(), 1);
        if (stored.filter(series -> series.begunAt() != null).isPresent()) {
            throw new IllegalStateException("A run has one series, and this run's has begun. Draw two runbooks.");
        }
        if (stored.filter(series -> series.planning().equals(run.workId())).isEmpty()) {
            ClusterLock lock = run.lock();
            store.saveTurns(
                    lock,
                    run.workId(),
                    order.tiers() == null ? nodeTurns.list(run, order) : siteTurns.list(run, order),
                    new SeriesOptions(lock.settings()).pace(lock.takenAt()));
        }
    }

    private ShownPlan savePlan(Run run, SeriesOrder order, Series series) {
        List<ChildPlan> parts =
                order.tiers() == null ? planRuns.plans(series) : siteTurns.forSite(planRuns.plans(series), order);
        MergedFindings merged = new MergedFindings(series.cluster(), parts);
        run.memory().checks().replace(PART_CHECK, merged.checks(run.now()));
        List<Finding> ofChildren = merged.findings();
        List<Finding> findings = ownFindings(series, run.now());
        findings.addAll(ofChildren);
        if (order.tiers() != null) {
            findings.addAll(battery.lastShutdownFindings(run.lock()));
        }
        findings.sort(null);
        List<PlannedTurn> planned = parts.stream()
                .map(part -> new PlannedTurn(part.turn(), part.run()))
                .toList();
        if (order.tiers() == null) {
            // the series' own changes, such as its downloads, may reach only the machines of its turns' plans
            Map<String, NodeMachine> seen = new HashMap<>();
            parts.forEach(part -> seen.putAll(machines.findSeen(part.run().runId())));
            machines.save(run.id(), series.cluster(), seen.values());
        }
        Map<String, String> scripts = new HashMap<>();
        parts.forEach(part -> scripts.putAll(part.scripts()));
        SeriesPlan plan = new SeriesPlan(series.cluster(), order, series.pace(), planned, findings, ofChildren);
        PlanView view = order.tiers() == null
                ? view(run.lock(), series, parts, findings)
                : siteTurns.view(run.lock(), parts, findings);
        return plans.save(run.id(), plan, this, view, scripts);
    }

    private List<Finding> ownFindings(Series series, Instant now) {
        List<Finding> findings = new ArrayList<>(store.findings(series.runId()));
        findings.addAll(diagramFindings.findByRun(series.runId()));
        findings.addAll(planRuns.findPlanningFailures(series));
        Instant notAfter = series.pace().notAfter();
        if (notAfter != null && series.pace().isTooLate(now)) {
            findings.add(Finding.blocks(series.cluster(), SeriesCode.TOO_LATE, TimeFormat.text(notAfter)));
        }
        return findings;
    }

    private PlanView view(ClusterLock lock, Series series, List<ChildPlan> parts, List<Finding> findings) {
        List<Turn> turns =
                series.turns(TurnState.WAITING).stream().map(TurnProgress::turn).toList();
        String title = SeriesSentences.title(
                diagrams.readForRun(lock.runId()).name(),
                lock.cluster(),
                turns,
                new SeriesOptions(lock.settings()).patches());
        List<PlanRow> steps = MergedSteps.merge(parts).stream()
                .map(row -> row.ofStep(Step.beanOf(RunSeries.class)))
                .toList();
        PlanView view = PlanView.of(lock, title, steps, findings);
        return turns.isEmpty() ? view : view.withOthers(SeriesSentences.order(turns, series.pace()));
    }

    @Override
    public PreflightResult withoutParts(PreflightResult plan) {
        return ((SeriesPlan) plan).withoutChildren();
    }

    @Override
    public List<PlanChange> changesOfParts(PreflightResult agreed, PreflightResult now) {
        List<PlanChange> changes = new ArrayList<>();
        for (PlannedTurn turn : ((SeriesPlan) now).turns()) {
            ((SeriesPlan) agreed)
                    .findChild(turn.turn())
                    .filter(before -> turn.turn().hasOwnPlan())
                    .ifPresent(before -> changes.addAll(approval.changes(
                            children.find(turn.plan().runId()).orElseThrow(),
                            before,
                            turn.plan().onlyNoted())));
        }
        return changes.stream().distinct().toList();
    }
}
