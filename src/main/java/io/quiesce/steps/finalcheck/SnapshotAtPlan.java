package io.quiesce.steps.finalcheck;

import io.quiesce.core.command.NodePresence;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.transcript.SeenNodes;
import io.quiesce.run.finalcheck.FinalCheckRecord;
import io.quiesce.run.finalcheck.FinalChecks;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.lock.Battery;
import io.quiesce.run.lock.ReadOnlyRuns;
import io.quiesce.run.step.PreflightListener;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.RunPurpose;
import io.quiesce.run.step.StepContext;
import io.quiesce.steps.check.StatusChecks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Stores what is in service when a run makes its plan. Thread-safe. */
@Component
final class SnapshotAtPlan implements PreflightListener {

    private final FinalChecks records;
    private final SnapshotProbe probe;
    private final StatusChecks checks;
    private final ReadOnlyRuns readOnly;
    private final SeenNodes seen;
    private final Battery battery;

    SnapshotAtPlan(
            FinalChecks records,
            SnapshotProbe probe,
            StatusChecks checks,
            ReadOnlyRuns readOnly,
            SeenNodes seen,
            Battery battery) {
        this.records = records;
        this.probe = probe;
        this.checks = checks;
        this.readOnly = readOnly;
        this.seen = seen;
        this.battery = battery;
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
        // a shutdown on battery has no time to spare; its restart compares with the checks of its plan
        boolean isUrgent = purpose == RunPurpose.SHUT_DOWN
                && battery.onBatterySince(cluster.name()).isPresent();
        records.save(new FinalCheckRecord(
                runId, purpose, own, isUrgent ? Snapshot.EMPTY : take(context, purpose, own), List.of(), null));
    }

    private Snapshot take(StepContext context, RunPurpose purpose, List<String> own) {
        Cluster cluster = context.cluster();
        // skip the nodes that have just failed to answer the pre-flight checks
        Set<String> absent = seen.findAll().stream()
                .filter(last -> last.target().cluster().equals(cluster.name()) && last.presence() != NodePresence.UP)
                .map(last -> last.target().node())
                .collect(Collectors.toSet());
        Snapshot services = probe.take(
                context,
                probe.scope(cluster, own).stream()
                        .filter(node -> !absent.contains(node))
                        .toList());
        // omit the checks, or the problems that this run should repair would be excused as pre-existing
        return purpose == RunPurpose.BRING_BACK
                ? new Snapshot(services.services(), List.of())
                : services.plus(new Snapshot(List.of(), checks.run(context, services.hosts(), absent, false)));
    }
}
