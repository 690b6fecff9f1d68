package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Sample;
import io.quiesce.run.step.Absence;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.openvstorage.plan.ShutdownPlan;
import io.quiesce.stacks.openvstorage.steps.flush.FlushConsents;
import io.quiesce.stacks.openvstorage.steps.flush.PlannedFlush;
import io.quiesce.stacks.openvstorage.steps.flush.SampleFlush;
import io.quiesce.stacks.openvstorage.steps.state.LeftoverNames;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import io.quiesce.steps.support.SkippedHosts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Gathers the facts that {@link PowerOffPreconditions} needs. */
@Component
record PowerOffProbe(FlushConsents consents, PresenceProbe presenceProbe) {

    private static final Reading<VolumeReport> NOTHING =
            new Reading.Read<>(new VolumeReport(Set.of(), List.of(), List.of()));

    BeforePowerOff read(Set<String> going, PowerOffPreconditions preconditions, Run run) {
        ShutdownPlan plan = preconditions.plan();
        Set<String> off = run.transcript().powerOffRequests().keySet();
        List<Sample> flush = run.transcript().samples(SampleFlush.DRAIN);
        Optional<VolumeSample> volumes =
                preconditions.canVolumesBeAsked() ? Optional.of(volumes(plan, off, run)) : Optional.empty();
        // reading the volumes may take minutes, so list the guests afterwards: a person may have started one
        RunningGuests machines = RunningGuests.read(plan, preconditions.record()::isStopped, run);
        List<Target> earlier =
                SkippedHosts.without(run.participants().absentFor(Absence.KEPT_ON), preconditions.nodesBefore(going));

        Map<Target, Sighting> sightings = earlier.isEmpty() ? Map.of() : presenceProbe.ask(earlier, run.runner());
        return new BeforePowerOff(flush, consents.find(run, flush), off, volumes, machines, sightings);
    }

    /**
     * Ignores silent nodes once the power-off has begun. The step that powers such a node off handles its silence.
     * Skips up to {@link Volumes#MAX_IDS} volumes of nodes that were asked to go off; an old client may wait for each
     * further one.
     */
    private VolumeSample volumes(ShutdownPlan plan, Set<String> off, Run run) {
        Volumes volumes = new Volumes(run.runner());
        String snapshot = LeftoverNames.snapshot(run.id());
        Set<String> volumesOfOffNodes = plan.pools().stream()
                .filter(pool -> off.contains(pool.node()))
                .flatMap(pool -> pool.volumes().stream())
                .limit(Volumes.MAX_IDS)
                .collect(Collectors.toSet());
        return PlannedFlush.askNodes(plan, run, (target, pools) -> {
            if (off.contains(target.node())) {
                return NOTHING;
            }
            Reading<VolumeReport> report = volumes.leftovers(target, pools, snapshot, volumesOfOffNodes);
            boolean isSilent =
                    report instanceof Reading.NotRead<VolumeReport> failed && Sighting.mayBeOff(failed.result());
            return isSilent && !off.isEmpty() ? NOTHING : report;
        });
    }
}
