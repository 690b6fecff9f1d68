package io.quiesce.stacks.openvstorage.steps.shutdown;

import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Sample;
import io.quiesce.stacks.openvstorage.steps.flush.FlushConsent;
import io.quiesce.stacks.openvstorage.steps.vms.RunningGuests;
import io.quiesce.stacks.openvstorage.volumes.VolumeSample;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The facts from the database and from the hosts, read just before nodes are powered off.
 *
 * @param flush the samples of this run's flush, oldest first
 * @param consent the volumes that two people decided to leave unflushed
 * @param askedOff the nodes that the run has asked to power off so far
 * @param volumes the volumes of the nodes still on, with this run's snapshots; empty once too few masters are on
 * @param earlier the state of the nodes that the plan powers off earlier
 */
record BeforePowerOff(
        List<Sample> flush,
        FlushConsent consent,
        Set<String> askedOff,
        Optional<VolumeSample> volumes,
        RunningGuests guests,
        Map<Target, Sighting> earlier) {

    BeforePowerOff {
        flush = List.copyOf(flush);
        askedOff = Set.copyOf(askedOff);
        earlier = Map.copyOf(earlier);
    }
}
