package io.quiesce.automation.powerfailure;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.run.gate.CommandGate;
import io.quiesce.steps.machines.ShutdownNodes;
import io.quiesce.steps.support.Sighting;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Sends read-only probes outside any step, and records them in the transcript of the run that they concern. */
@Component
final class NodeProbes {

    /** Takes the place of a step's id in the transcript. */
    private static final String STEP = "Power failure";

    /** Takes the place of a run's id, if no shutdown of the cluster has ever been reported. */
    private static final String NO_RUN = "power-failure";

    private final ShutdownNodes nodes;
    private final Transcript transcript;
    private final CommandRunner wire;
    private final ShutdownRuns shutdowns;

    NodeProbes(ShutdownNodes nodes, Transcript transcript, CommandRunner wire, ShutdownRuns shutdowns) {
        this.nodes = nodes;
        this.transcript = transcript;
        this.wire = wire;
        this.shutdowns = shutdowns;
    }

    /** Whether all nodes that the shutdown of this cluster or site powers off pass the test. */
    boolean all(String name, Predicate<Sighting> test, Optional<String> run, String person) {
        boolean backendToo = shutdowns.includesBackend(name);
        List<Target> targets = shutdowns.clustersOf(name).stream()
                .flatMap(cluster -> nodes.of(cluster, backendToo).stream())
                .toList();
        return nodes.ifAllSilent(targets, runner(run.orElse(NO_RUN), person))
                .filter(seen -> seen.stream().allMatch(test))
                .isPresent();
    }

    /** Asks the BMCs of these nodes in turn, until one reports no power state. Returns empty if they all do. */
    Optional<PowerUnknown> firstBmcFailure(Collection<Target> nodes, String run, String person) {
        Power power = new Power(runner(run, person));
        return nodes.stream()
                .map(power::read)
                .filter(PowerUnknown.class::isInstance)
                .map(PowerUnknown.class::cast)
                .findFirst();
    }

    private CommandRunner runner(String run, String person) {
        return CommandGate.withoutChanges(
                transcript.runner(wire, new Origin(run, UUID.randomUUID().toString(), STEP, person), () -> true));
    }
}
