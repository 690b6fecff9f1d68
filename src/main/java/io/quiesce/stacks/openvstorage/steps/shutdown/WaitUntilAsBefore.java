package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Naming;
import io.quiesce.run.step.Described;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import io.quiesce.stacks.openvstorage.health.Diagnosis;
import io.quiesce.stacks.openvstorage.node.NodeReadings;
import io.quiesce.stacks.openvstorage.steps.state.ChangesInEffect;
import io.quiesce.stacks.openvstorage.steps.state.HealthRecord;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownPreflightResult;
import io.quiesce.stacks.openvstorage.steps.state.ShutdownRecords;
import io.quiesce.stacks.openvstorage.volumes.Dtl;
import io.quiesce.stacks.openvstorage.volumes.Flush;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.steps.planning.NewPlans;
import io.quiesce.steps.support.Pauses;
import io.quiesce.steps.support.Waits;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/**
 * Waits after a reboot until the transaction logs are in sync. The health check does not wait for them, so that guests
 * can start early. But the next node must not go down while a log lags.
 */
@Described(
        name = "Wait until cluster is as before",
        keywords = {"DTL", "transaction log", "reboot"},
        text = "After a reboot, waits until the transaction log of every volume is in sync, but not beyond the "
                + "run's drain limit.",
        sets =
                @Described.Sets(
                        name = "asBefore",
                        text = "true if the logs are in sync and the health check has passed"),
        refusesOnly = true,
        plan = true,
        needs = {"sampleVirtualMachines", "sampleFlush or force:proceed", "startVirtualMachines"})
@Component
record WaitUntilAsBefore(ChangesInEffect changes, ShutdownRecords records, NewPlans plans) implements Step {

    private static final Duration MIN_PAUSE = Duration.ofSeconds(2);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(30);
    private static final int NAMED = 5;

    @Override
    public Outcome run(Run run) {
        ShutdownPreflightResult before = run.approvedPlan(ShutdownPreflightResult.class);
        if (!new Diagnosis(run.memory().get(HealthRecord.MEMO).problems()).healthy()) {
            return Outcome.done(Map.of("asBefore", false));
        }
        Map<Target, Reading<VolumeReport>> reports = EnvironmentProbe.listVolumes(run.cluster(), run);
        Map<Target, String> unreadable = NodeReadings.unreadable(reports);
        VolumeSample now = Flush.sample(reports);
        List<String> behind = Dtl.notInSync(now, Set.copyOf(before.known()));
        List<String> lost = Dtl.lost(now, hadLog(run, before));
        boolean asBefore = behind.isEmpty() && lost.isEmpty();
        boolean isWaiting = !asBefore
                && (unreadable.isEmpty() || run.round() < Waits.RETRIES_IF_UNREADABLE)
                && run.waited().compareTo(Waits.limit(run)) < 0;
        List<String> awaited = Stream.concat(behind.stream(), lost.stream())
                .map(name ->
                        before.plan().disks().getOrDefault(name, name) + ": no transaction log is known to be in sync")
                .toList();
        Waits.show(run, "transaction logs", isWaiting ? awaited : List.of());
        if (isWaiting) {
            return Outcome.again(Pauses.after(run.waited(), MIN_PAUSE, MAX_PAUSE));
        }
        unreadable.forEach((node, why) -> run.note(node.node() + ": " + why));
        ChangesInEffect.recordLostLogs(run, before.plan().server(), lost);
        changes.noteVolumes(run, now);
        if (!behind.isEmpty()) {
            run.note("Transaction logs are not known to be in sync for %s.".formatted(Naming.firstFew(behind, NAMED)));
        }
        if (!lost.isEmpty()) {
            run.note("The transaction log is gone for %s, so recent writes have only one copy."
                    .formatted(Naming.firstFew(lost, NAMED)));
        }
        return Outcome.done(Map.of("asBefore", asBefore));
    }

    /**
     * Returns the volumes that should have a log. Includes those from recent interrupted runs for this node, because
     * their logs may have been gone already when this run made its plan.
     */
    private Set<String> hadLog(Run run, ShutdownPreflightResult own) {
        Set<String> volumes = new HashSet<>(own.withLog());
        records.recentRuns(own.plan().cluster(), run.now()).stream()
                .flatMap(earlier -> plans.findLatest(earlier, ShutdownPreflightResult.class).stream())
                .filter(earlier -> earlier.plan().server().equals(own.plan().server()))
                .forEach(earlier -> volumes.addAll(earlier.withLog()));
        return volumes;
    }
}
