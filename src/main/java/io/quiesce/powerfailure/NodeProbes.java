package io.quiesce.powerfailure;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.Target;
import io.quiesce.power.Power;
import io.quiesce.power.PowerState.PowerUnknown;
import io.quiesce.steps.hosts.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import io.quiesce.transcript.Origin;
import io.quiesce.transcript.Transcript;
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

    private final PresenceProbe presenceProbe;
    private final Transcript transcript;
    private final CommandRunner wire;

    NodeProbes(PresenceProbe presenceProbe, Transcript transcript, CommandRunner wire) {
        this.presenceProbe = presenceProbe;
        this.transcript = transcript;
        this.wire = wire;
    }

    /** Whether all of these nodes pass the test. Probes one node first, so that a running cluster is not kept waiting. */
    boolean all(List<Target> nodes, Predicate<Sighting> test, String run, String person) {
        CommandRunner runner = runner(run, person);
        Predicate<List<Target>> pass = some -> some.isEmpty()
                || presenceProbe.ask(some, runner).values().stream().allMatch(test);
        return !nodes.isEmpty() && pass.test(nodes.subList(0, 1)) && pass.test(nodes.subList(1, nodes.size()));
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
        return transcript.runner(wire, new Origin(run, UUID.randomUUID().toString(), STEP, person), () -> true);
    }
}
