package io.quiesce.steps.finalcheck;

import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.facts.CheckDefinition;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.CheckStatus;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.RecordedCheck;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.finalcheck.EarlierDifferences;
import io.quiesce.run.finalcheck.FinalCheckRecord;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.finalcheck.Services;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.CheckResults;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.PreflightListener;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.drawn.StatusChecks;
import io.quiesce.steps.support.LeaveOut;
import io.quiesce.steps.support.RunScope;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.util.StringUtils;

/**
 * Stores what is in service when a run makes its plan. The plan also gets what has gone out of service since the plan
 * of the run's series, or since the run that it undoes. Thread-safe.
 */
@Component
final class SnapshotAtPlan implements PreflightListener {

    private static final String ID = "earlier-state/";
    private static final int MAX_NAMED = 5;

    /** How long the snapshot of a run counts once nothing of that run is in effect any more. */
    private static final Duration BASELINE_LIFE = Duration.ofDays(1);

    private final FinalChecks records;
    private final SnapshotProbe probe;
    private final StatusChecks checks;
    private final ReadOnlyRuns readOnly;
    private final SeenNodes seen;
    private final Battery battery;
    private final SeriesBaseline series;
    private final OpenChanges changes;
    private final Plans plans;
    private final CheckResults results;

    SnapshotAtPlan(
            FinalChecks records,
            SnapshotProbe probe,
            StatusChecks checks,
            ReadOnlyRuns readOnly,
            SeenNodes seen,
            Battery battery,
            SeriesBaseline series,
            OpenChanges changes,
            Plans plans,
            CheckResults results) {
        this.records = records;
        this.probe = probe;
        this.checks = checks;
        this.readOnly = readOnly;
        this.seen = seen;
        this.battery = battery;
        this.series = series;
        this.changes = changes;
        this.plans = plans;
        this.results = results;
    }

    @Override
    public void afterPreflight(StepContext context, PreflightStep preflight) {
        String runId = context.runId();
        RunPurpose purpose = readOnly.contains(runId) ? RunPurpose.OTHER : preflight.purpose(runId);
        if (purpose == RunPurpose.OTHER) {
            return;
        }
        Cluster cluster = context.cluster();
        List<String> own = Optional.ofNullable(context.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .orElse(cluster.nodeNames());
        List<String> scope = scope(context, purpose, own);
        Snapshot now = take(context, purpose, scope);
        FinalCheckRecord run = new FinalCheckRecord(runId, purpose, own, now, List.of(), null);
        if (purpose == RunPurpose.REBOOT) {
            run = run.withKnown(series.findLosses(context, now, Set.copyOf(scope)));
        } else if (purpose == RunPurpose.BRING_BACK) {
            run = comparedWithOrigin(context, run, now);
        }
        records.save(run);
        addToPlan(context, run.known());
    }

    private List<String> scope(StepContext context, RunPurpose purpose, List<String> own) {
        Set<String> nodes = new LinkedHashSet<>(probe.scope(context.cluster(), own));
        if (purpose == RunPurpose.REBOOT) {
            nodes.addAll(series.nodesDoneLast(context.runId()));
        }
        return List.copyOf(nodes);
    }

    private FinalCheckRecord comparedWithOrigin(StepContext context, FinalCheckRecord run, Snapshot now) {
        String cluster = context.lock().cluster();
        List<OpenChange> open = changes.findByCluster(cluster);
        boolean isAnythingLeft = !now.hosts().containsAll(run.nodes())
                || open.stream()
                        .anyMatch(
                                change -> change.node().isEmpty() || run.nodes().contains(change.node()));
        return records.findUndoneBy(run, cluster)
                .map(origin -> isAnythingLeft || isRecent(origin, context.now())
                        ? run.withKnown(EarlierDifferences.stoppedByOthers(origin, now, open))
                        : run.withoutOrigin())
                .orElse(run);
    }

    private boolean isRecent(FinalCheckRecord run, Instant now) {
        return plans.find(run.runId())
                .filter(plan -> plan.madeAt().plus(BASELINE_LIFE).isAfter(now))
                .isPresent();
    }

    /** A loss is a warning, which the approval of a series does not cover. Another check may have named it already. */
    private void addToPlan(StepContext context, List<Compared> rows) {
        List<CheckResult> others = results.findChecks(context.runId()).stream()
                .filter(check -> !check.id().startsWith(ID))
                .flatMap(check -> check.results().stream())
                .toList();
        List<Compared> lost = rows.stream()
                .filter(row -> row.verdict().warns() && others.stream().noneMatch(result -> names(result, row)))
                .toList();
        List<Compared> noted =
                rows.stream().filter(row -> !row.verdict().warns()).toList();
        results.replace(
                context.runId(),
                ID,
                Stream.of(
                                check(
                                        context,
                                        "Lost during the series",
                                        FindingSeverity.NEEDS_CONSENT,
                                        lost,
                                        "Find out whether a patch or a reboot is the cause, before the next node goes."),
                                check(context, "Off, not by Quiesce", FindingSeverity.INFORMS, noted, null))
                        .flatMap(Optional::stream)
                        .toList());
    }

    private static boolean names(CheckResult result, Compared loss) {
        return result.status() != CheckStatus.OK
                && result.subject().equals(loss.node())
                && (loss.kind().equals(Services.HOST) || result.objectNames().contains(loss.name()));
    }

    private static Optional<RecordedCheck> check(
            StepContext context, String name, FindingSeverity effect, List<Compared> rows, @Nullable String advice) {
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        List<String> losses = rows.stream().map(Compared::problem).distinct().toList();
        CheckResult result = new CheckResult(
                name,
                context.lock().cluster(),
                CheckStatus.WARNING,
                Finding.abridged(StringUtils.capitalize(Naming.firstFew(losses, MAX_NAMED)) + "."),
                losses.stream().map(loss -> new CheckResult.Item(loss, "")).toList(),
                List.of(),
                null,
                advice,
                "");
        CheckDefinition definition = new CheckDefinition("", false, "", Duration.ZERO, true, effect);
        return Optional.of(new RecordedCheck(ID + name, name, definition, "", context.now(), List.of(result)));
    }

    private Snapshot take(StepContext context, RunPurpose purpose, List<String> scope) {
        Cluster cluster = context.cluster();
        // skip the nodes that have just failed to answer the pre-flight checks
        Set<String> absent = seen.findAll().stream()
                .filter(last -> last.target().cluster().equals(cluster.name()) && last.presence() != NodePresence.UP)
                .map(last -> last.target().node())
                .collect(Collectors.toSet());
        LeaveOut leftOut = RunScope.of(context).leaveOut();
        List<String> present = scope.stream()
                .filter(node -> !absent.contains(node) && !leftOut.has(node))
                .toList();
        // a shutdown on battery has no time to spare; its restart compares with the hosts and the checks of its plan
        if (purpose == RunPurpose.SHUT_DOWN
                && battery.onBatterySince(cluster.name()).isPresent()) {
            return new Snapshot(List.of(SnapshotProbe.hosts(present)), List.of());
        }
        Snapshot services = probe.take(context, present);
        // omit the checks, or the problems that this run should repair would be excused as pre-existing
        return purpose == RunPurpose.BRING_BACK
                ? new Snapshot(services.services(), List.of())
                : services.plus(new Snapshot(List.of(), checks.run(context, services.hosts(), absent, false)));
    }
}
