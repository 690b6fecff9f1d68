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
import io.quiesce.run.lock.Battery;
import io.quiesce.run.step.OpenChanges;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.Step;
import io.quiesce.run.step.StepContext;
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
final class MakeFinalCheck implements Step {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final FinalChecks records;
    private final SnapshotProbe probe;
    private final StatusChecks checks;
    private final Intents intents;
    private final OpenChanges changes;
    private final OpenChangeProbe changeProbe;
    private final SeenNodes seen;
    private final OutstandingItems outstandingItems;
    private final Battery battery;
    private final FinalCheckSettings settings;
    private final SeriesBaseline series;
    private final RecentReadings recent;

    MakeFinalCheck(
            FinalChecks records,
            SnapshotProbe probe,
            StatusChecks checks,
            Intents intents,
            OpenChanges changes,
            OpenChangeProbe changeProbe,
            SeenNodes seen,
            OutstandingItems outstandingItems,
            Battery battery,
            FinalCheckSettings settings,
            SeriesBaseline series,
            RecentReadings recent) {
        this.records = records;
        this.probe = probe;
        this.checks = checks;
        this.intents = intents;
        this.changes = changes;
        this.changeProbe = changeProbe;
        this.seen = seen;
        this.outstandingItems = outstandingItems;
        this.battery = battery;
        this.settings = settings;
        this.series = series;
        this.recent = recent;
    }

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
    public Outcome run(StepContext context) {
        FinalCheckRecord run = records.find(context.runId());
        // the first probe of a large cluster can outlast the timeout, but a transient fault deserves a second one
        Duration polled = context.round() == 0 ? Duration.ZERO : context.waited();
        boolean mayWait = polled.compareTo(settings.timeout()) < 0
                && battery.onBatterySince(context.lock().cluster()).isEmpty();
        FinalCheck result = check(context, run, mayWait);
        if (!result.problems().isEmpty() && mayWait) {
            if (context.round() == 0) {
                context.note(
                        "The cluster has not fully recovered yet. The final check waits for up to %s (quiesce.final-check.timeout)."
                                .formatted(Durations.text(settings.timeout())));
            }
            return Outcome.again(Collections.min(List.of(PAUSE, settings.timeout())));
        }
        records.save(run.withResult(result));
        series.remember(run, result);
        if (result.problems().isEmpty()) {
            recent.handOver(context);
        }
        outstandingItems.save(context.runId(), OutstandingKind.FINAL_CHECK, result.problems());
        if (!result.problems().isEmpty() || result.beforeRun() == null) {
            context.note(result.sentence());
        }
        return Outcome.done();
    }

    /** A passing condition is polled like a loss. If it stays it is only noted, since the next run waits for it. */
    private FinalCheck check(StepContext context, FinalCheckRecord run, boolean mayWait) {
        Snapshot own = run.before();
        if (own == null) {
            return FinalCheckResults.withoutSnapshot(context.now());
        }
        if (context.findCluster().isEmpty()) {
            return FinalCheckResults.cannotTell(context.now(), "The cluster is no longer in the inventory.");
        }
        Cluster cluster = context.cluster();
        Optional<FinalCheckRecord> origin =
                run.purpose() == RunPurpose.BRING_BACK ? records.findUndoneBy(run, cluster.name()) : Optional.of(run);
        Snapshot before = origin.map(earlier -> foundBy(earlier, cluster))
                .orElse(Snapshot.EMPTY)
                .plus(own);
        try {
            List<String> scope = probe.scope(cluster, run.nodes());
            Snapshot after = probeNow(context, run, before, scope);
            return FinalCheckResults.summarize(
                    compare(
                            context,
                            run,
                            before,
                            after,
                            scope,
                            checks.onlyNoted(context, mayWait ? List.of() : after.checks())),
                    origin.map(FinalCheckRecord::runId).orElse(null),
                    after,
                    context.now());
        } catch (StepRefusedException refused) {
            return FinalCheckResults.cannotTell(context.now(), refused.failure().summary());
        }
    }

    private Snapshot foundBy(FinalCheckRecord run, Cluster cluster) {
        Snapshot before = Objects.requireNonNullElse(run.before(), Snapshot.EMPTY);
        return before.checks().isEmpty()
                ? before.plus(new Snapshot(List.of(), checks.findInPlan(run.runId(), cluster)))
                : before;
    }

    private List<Compared> compare(
            StepContext context,
            FinalCheckRecord run,
            Snapshot before,
            Snapshot after,
            List<String> scope,
            Set<String> onlyNoted) {
        Cluster cluster = context.cluster();
        List<OpenChange> notPutBack = changes.findByCluster(cluster.name()).stream()
                .filter(change -> mustPutBack(run, cluster, change))
                .toList();
        List<Compared> rows = new ArrayList<>(new SnapshotComparison(
                        before,
                        after,
                        Set.copyOf(scope),
                        notPutBack,
                        run.purpose() == RunPurpose.SERIES
                                ? series.intent(run.runId(), context)
                                : intents.find(context, run, before, after),
                        onlyNoted)
                .rows());
        rows.removeIf(row -> run.reviewed().stream()
                .anyMatch(reviewed ->
                        reviewed.name().equals(row.name()) && reviewed.node().equals(row.node())));
        rows.replaceAll(row -> EarlierDifferences.excused(row, run.known()));
        rows.addAll(run.reviewed());
        rows.sort(Comparator.comparing(Compared::verdict));
        return rows;
    }

    private Snapshot probeNow(StepContext context, FinalCheckRecord run, Snapshot before, List<String> scope) {
        boolean bringsBack = run.purpose() == RunPurpose.BRING_BACK;
        // each host that is known to be off would cost a timeout
        Set<String> absent = new HashSet<>(seen.findShutDown(context.lock().cluster()));
        Set<String> answered = before.hosts();
        Snapshot services = probe.take(
                context,
                scope.stream()
                        .filter(node -> !absent.contains(node)
                                && (answered.contains(node) || run.nodes().contains(node)))
                        .toList());
        Set<String> answering = services.hosts();
        scope.stream().filter(node -> !answering.contains(node)).forEach(absent::add);
        if (bringsBack) {
            changeProbe.refresh(context, answering);
        }
        return services.plus(new Snapshot(List.of(), checks.run(context, answering, absent, bringsBack)));
    }

    /**
     * Whether the run should have undone this change. Never true of a failed patch, which keeps no node out of service
     * and needs another patch to repair it.
     */
    private static boolean mustPutBack(FinalCheckRecord run, Cluster cluster, OpenChange change) {
        return run.purpose() != RunPurpose.TAKE_OUT
                && run.purpose() != RunPurpose.SERIES
                && !change.is(OpenChange.FAILED_PATCH)
                && run.nodes().containsAll(change.node().isEmpty() ? cluster.nodeNames() : List.of(change.node()));
    }
}
