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
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.step.PreflightListener;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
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
record SnapshotAtPlan(
        FinalChecks records,
        SnapshotProbe probe,
        StatusChecks checks,
        ReadOnlyRuns readOnly,
        SeenNodes seen,
        SeriesBaseline series,
        Plans plans)
        implements PreflightListener {

    private static final String ID = "earlier-state/";
    private static final int MAX_NAMED = 5;

    /** How long the snapshot of a run counts once nothing of that run is in effect any more. */
    private static final Duration BASELINE_LIFE = Duration.ofDays(1);

    @Override
    public void afterPreflight(Run run, PreflightStep preflight) {
        RunPurpose purpose = readOnly.contains(run.id()) ? RunPurpose.OTHER : preflight.purpose(run.id());
        if (purpose == RunPurpose.OTHER) {
            return;
        }
        Cluster cluster = run.cluster();
        List<String> own = Optional.ofNullable(run.lock().settings().get(NodeSelector.NODE))
                .map(NodeSelector::namesIn)
                .orElse(cluster.nodeNames());
        List<String> scope = scope(run, purpose, own);
        Snapshot now = take(run, purpose, scope);
        FinalCheckRecord record = new FinalCheckRecord(run.id(), purpose, own, now, List.of(), null);
        if (purpose == RunPurpose.REBOOT) {
            record = record.withKnown(series.findLosses(run, now, Set.copyOf(scope)));
        } else if (purpose == RunPurpose.BRING_BACK) {
            record = comparedWithOrigin(run, record, now);
        }
        records.save(record);
        addToPlan(run, record.known());
    }

    private List<String> scope(Run run, RunPurpose purpose, List<String> own) {
        Set<String> nodes = new LinkedHashSet<>(probe.scope(run.cluster(), own));
        if (purpose == RunPurpose.REBOOT) {
            nodes.addAll(series.nodesDoneLast(run));
        }
        return List.copyOf(nodes);
    }

    private FinalCheckRecord comparedWithOrigin(Run run, FinalCheckRecord record, Snapshot now) {
        String cluster = run.clusterName();
        List<OpenChange> open = run.openChanges().all();
        boolean isAnythingLeft = !now.hosts().containsAll(record.nodes())
                || open.stream()
                        .anyMatch(change ->
                                change.node().isEmpty() || record.nodes().contains(change.node()));
        return records.findUndoneBy(record, cluster)
                .map(origin -> isAnythingLeft || isRecent(origin, run.now())
                        ? record.withKnown(EarlierDifferences.stoppedByOthers(origin, now, open))
                        : record.withoutOrigin())
                .orElse(record);
    }

    private boolean isRecent(FinalCheckRecord record, Instant now) {
        return plans.find(record.runId())
                .filter(plan -> plan.madeAt().plus(BASELINE_LIFE).isAfter(now))
                .isPresent();
    }

    /** A loss is a warning, which the approval of a series does not cover. Another check may have named it already. */
    private void addToPlan(Run run, List<Compared> rows) {
        List<CheckResult> others = run.memory().checks().all().stream()
                .filter(check -> !check.id().startsWith(ID))
                .flatMap(check -> check.results().stream())
                .toList();
        List<Compared> lost = rows.stream()
                .filter(row -> row.verdict().warns() && others.stream().noneMatch(result -> names(result, row)))
                .toList();
        List<Compared> noted =
                rows.stream().filter(row -> !row.verdict().warns()).toList();
        run.memory()
                .checks()
                .replace(
                        ID,
                        Stream.of(
                                        check(
                                                run,
                                                "Lost during the series",
                                                FindingSeverity.NEEDS_CONSENT,
                                                lost,
                                                "Find out whether a patch or a reboot is the cause, before the next node goes."),
                                        check(run, "Off, not by Quiesce", FindingSeverity.INFORMS, noted, null))
                                .flatMap(Optional::stream)
                                .toList());
    }

    private static boolean names(CheckResult result, Compared loss) {
        return result.status() != CheckStatus.OK
                && result.subject().equals(loss.node())
                && (loss.kind().equals(Services.HOST) || result.objectNames().contains(loss.name()));
    }

    private static Optional<RecordedCheck> check(
            Run run, String name, FindingSeverity effect, List<Compared> rows, @Nullable String advice) {
        if (rows.isEmpty()) {
            return Optional.empty();
        }
        List<String> losses = rows.stream().map(Compared::problem).distinct().toList();
        CheckResult result = new CheckResult(
                name,
                run.clusterName(),
                CheckStatus.WARNING,
                Finding.abridged(StringUtils.capitalize(Naming.firstFew(losses, MAX_NAMED)) + "."),
                losses.stream().map(loss -> new CheckResult.Item(loss, "")).toList(),
                List.of(),
                null,
                advice,
                "");
        CheckDefinition definition = new CheckDefinition("", false, "", Duration.ZERO, true, effect);
        return Optional.of(new RecordedCheck(ID + name, name, definition, "", run.now(), List.of(result)));
    }

    private Snapshot take(Run run, RunPurpose purpose, List<String> scope) {
        Cluster cluster = run.cluster();
        // skip the nodes that have just failed to answer the pre-flight checks
        Set<String> absent = seen.findAll().stream()
                .filter(last -> last.target().cluster().equals(cluster.name()) && last.presence() != NodePresence.UP)
                .map(last -> last.target().node())
                .collect(Collectors.toSet());
        LeaveOut leftOut = RunScope.of(run).leaveOut();
        List<String> present = scope.stream()
                .filter(node -> !absent.contains(node) && !leftOut.has(node))
                .toList();
        // a shutdown on battery has no time to spare; its restart compares with the hosts and the checks of its plan
        if (purpose == RunPurpose.SHUT_DOWN && run.power().onBatterySince().isPresent()) {
            return new Snapshot(List.of(SnapshotProbe.hosts(present)), List.of());
        }
        Snapshot services = probe.take(run, present);
        // omit the checks, or the problems that this run should repair would be excused as pre-existing
        return purpose == RunPurpose.BRING_BACK
                ? new Snapshot(services.services(), List.of())
                : services.plus(new Snapshot(List.of(), checks.run(run, services.hosts(), absent, false)));
    }
}
