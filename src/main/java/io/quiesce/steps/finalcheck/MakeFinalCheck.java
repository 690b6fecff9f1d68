package io.quiesce.steps.finalcheck;

import io.quiesce.core.api.FinalCheck;
import io.quiesce.core.api.FinalCheck.Compared;
import io.quiesce.core.basics.Durations;
import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.Cluster;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.finalcheck.EarlierDifferences;
import io.quiesce.run.finalcheck.FinalCheckRecord;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.finalcheck.SnapshotComparison;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepRefusedException;
import io.quiesce.steps.applications.OpenChangeProbe;
import io.quiesce.steps.drawn.StatusChecks;
import io.quiesce.steps.support.RecentReadings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.springframework.stereotype.Component;

/** Compares the cluster with how it was, while the run waits in its end event. It never fails, and asks nobody. */
@Component
record MakeFinalCheck(
        FinalChecks records,
        SnapshotProbe probe,
        StatusChecks checks,
        Intents intents,
        OpenChangeProbe changeProbe,
        SeenNodes seen,
        OutstandingItems outstandingItems,
        FinalCheckSettings settings,
        SeriesBaseline series,
        RecentReadings recent)
        implements Step {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    @Override
    public String name() {
        return FinalChecks.LABEL;
    }

    /** Leaves the jobs of skipped steps running. The end of the run reports them. */
    @Override
    public boolean handlesOrphanedJobs() {
        return true;
    }

    @Override
    public Outcome run(Run run) {
        FinalCheckRecord record = records.find(run.id());
        // the first probe of a large cluster can outlast the timeout, but a transient fault deserves a second one
        Duration polled = run.round() == 0 ? Duration.ZERO : run.waited();
        boolean mayWait = polled.compareTo(settings.timeout()) < 0
                && run.power().onBatterySince().isEmpty();
        FinalCheck result = check(run, record, mayWait);
        if (!result.problems().isEmpty() && mayWait) {
            if (run.round() == 0) {
                run.note(
                        "The cluster has not fully recovered yet. The final check waits for up to %s (quiesce.final-check.timeout)."
                                .formatted(Durations.text(settings.timeout())));
            }
            return Outcome.again(Collections.min(List.of(PAUSE, settings.timeout())));
        }
        records.save(record.withResult(result));
        series.remember(record, result);
        if (result.problems().isEmpty()) {
            recent.handOver(run);
        }
        outstandingItems.save(run.id(), OutstandingKind.FINAL_CHECK, result.problems());
        if (!result.problems().isEmpty() || result.beforeRun() == null) {
            run.note(result.sentence());
        }
        return Outcome.done();
    }

    /** A passing condition is polled like a loss. If it stays it is only noted, since the next run waits for it. */
    private FinalCheck check(Run run, FinalCheckRecord record, boolean mayWait) {
        Snapshot own = record.before();
        if (own == null) {
            return FinalCheckResults.withoutSnapshot(run.now());
        }
        if (run.findCluster().isEmpty()) {
            return FinalCheckResults.cannotTell(run.now(), "The cluster is no longer in the inventory.");
        }
        Cluster cluster = run.cluster();
        Optional<FinalCheckRecord> origin = record.purpose() == RunPurpose.BRING_BACK
                ? records.findUndoneBy(record, cluster.name())
                : Optional.of(record);
        Snapshot before = origin.map(earlier -> foundBy(earlier, cluster))
                .orElse(Snapshot.EMPTY)
                .plus(own);
        try {
            List<String> scope = probe.scope(cluster, record.nodes());
            Snapshot after = probeNow(run, record, before, scope);
            return FinalCheckResults.summarize(
                    compare(
                            run,
                            record,
                            before,
                            after,
                            scope,
                            checks.onlyNoted(run, mayWait ? List.of() : after.checks())),
                    origin.map(FinalCheckRecord::runId).orElse(null),
                    after,
                    run.now());
        } catch (StepRefusedException refused) {
            return FinalCheckResults.cannotTell(run.now(), refused.failure().summary());
        }
    }

    private Snapshot foundBy(FinalCheckRecord record, Cluster cluster) {
        Snapshot before = Objects.requireNonNullElse(record.before(), Snapshot.EMPTY);
        return before.checks().isEmpty()
                ? before.plus(new Snapshot(List.of(), checks.findInPlan(record.runId(), cluster)))
                : before;
    }

    private List<Compared> compare(
            Run run,
            FinalCheckRecord record,
            Snapshot before,
            Snapshot after,
            List<String> scope,
            Set<String> onlyNoted) {
        Cluster cluster = run.cluster();
        List<OpenChange> notPutBack = run.openChanges().all().stream()
                .filter(change -> mustPutBack(record, cluster, change))
                .toList();
        List<Compared> rows = new ArrayList<>(new SnapshotComparison(
                        before,
                        after,
                        Set.copyOf(scope),
                        notPutBack,
                        record.purpose() == RunPurpose.SERIES
                                ? series.intent(record.runId(), run)
                                : intents.find(run, record, before, after),
                        onlyNoted)
                .rows());
        rows.removeIf(row -> record.reviewed().stream()
                .anyMatch(reviewed ->
                        reviewed.name().equals(row.name()) && reviewed.node().equals(row.node())));
        rows.replaceAll(row -> EarlierDifferences.excused(row, record.known()));
        rows.addAll(record.reviewed());
        rows.sort(Comparator.comparing(Compared::verdict));
        return rows;
    }

    private Snapshot probeNow(Run run, FinalCheckRecord record, Snapshot before, List<String> scope) {
        boolean bringsBack = record.purpose() == RunPurpose.BRING_BACK;
        // each host that is known to be off would cost a timeout
        Set<String> absent = new HashSet<>(seen.findShutDown(run.clusterName()));
        Set<String> answered = before.hosts();
        Snapshot services = probe.take(
                run,
                scope.stream()
                        .filter(node -> !absent.contains(node)
                                && (answered.contains(node) || record.nodes().contains(node)))
                        .toList());
        Set<String> answering = services.hosts();
        scope.stream().filter(node -> !answering.contains(node)).forEach(absent::add);
        if (bringsBack) {
            changeProbe.refresh(run, answering);
        }
        return services.plus(new Snapshot(List.of(), checks.run(run, answering, absent, bringsBack)));
    }

    /**
     * Whether the run should have undone this change. Never true of a failed patch, which keeps no node out of service
     * and needs another patch to repair it.
     */
    private static boolean mustPutBack(FinalCheckRecord record, Cluster cluster, OpenChange change) {
        return record.purpose() != RunPurpose.TAKE_OUT
                && record.purpose() != RunPurpose.SERIES
                && !change.is(OpenChange.FAILED_PATCH)
                && record.nodes().containsAll(change.node().isEmpty() ? cluster.nodeNames() : List.of(change.node()));
    }
}
