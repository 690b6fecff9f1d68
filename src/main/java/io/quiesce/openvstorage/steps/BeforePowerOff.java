package io.quiesce.openvstorage.steps;

import io.quiesce.command.Target;
import io.quiesce.openvstorage.VirtualMachine;
import io.quiesce.openvstorage.VolumeSample;
import io.quiesce.steps.Sighting;
import io.quiesce.transcript.Sample;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The facts from the database and from the hosts, read just before nodes are powered off.
 *
 * @param flush the samples of this run's flush, oldest first
 * @param forced whether two people decided to go on without finishing the flush
 * @param isFirst whether no node has been asked to power off yet
 * @param volumes the volumes of the nodes still on, with this run's snapshots; empty once too few masters are on
 * @param machines the virtual machines that are not stopped, by node
 * @param notKnown the nodes whose virtual machines could not be listed, each with the reason
 * @param earlier the state of the nodes that the plan powers off earlier
 * @param quorumLost why the cluster would lose its quorum; checked only when a single server is stopped
 */
record BeforePowerOff(
        List<Sample> flush,
        boolean forced,
        boolean isFirst,
        Optional<VolumeSample> volumes,
        Map<Target, List<VirtualMachine>> machines,
        Map<Target, String> notKnown,
        Map<Target, Sighting> earlier,
        Optional<String> quorumLost) {

    BeforePowerOff {
        flush = List.copyOf(flush);
        machines = Map.copyOf(machines);
        notKnown = Map.copyOf(notKnown);
        earlier = Map.copyOf(earlier);
    }
}
