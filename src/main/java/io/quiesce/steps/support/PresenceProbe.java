package io.quiesce.steps.support;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.PresenceListener;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.PowerState;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.springframework.stereotype.Component;

/** Probes nodes with a trivial command, and asks the BMC of each node that does not answer. */
@Sends(value = "true", source = "POSIX")
@Component
public final class PresenceProbe {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    private final FanOut fanOut;
    private final Inventory inventory;
    private final PresenceListener presenceListener;

    public PresenceProbe(FanOut fanOut, Inventory inventory, PresenceListener presenceListener) {
        this.fanOut = fanOut;
        this.inventory = inventory;
        this.presenceListener = presenceListener;
    }

    /** Returns the command that any node that is up answers with exit code 0. */
    public static Command command() {
        return Command.readOnly("still-there", CommandLine.build("true"), DEADLINE)
                .describedAs("Check whether the host answers");
    }

    /** @param targets at least one node */
    public Map<Target, Sighting> ask(Collection<Target> targets, CommandRunner runner) {
        return fanOut.runOnEach(targets, target -> {
            CommandResult probe = runner.run(target, command());
            Sighting sighting =
                    new Sighting(probe, Sighting.mayBeOff(probe) ? powerOf(target, runner) : Optional.empty());
            presenceListener.saw(target, sighting.presence());
            return sighting;
        });
    }

    /** Returns the nodes that miss two probes, since a live node may miss one. The targets may be empty. */
    public Map<Target, Sighting> silentNodes(Collection<Target> targets, CommandRunner runner) {
        Map<Target, Sighting> silent = Map.of();
        Collection<Target> left = targets;
        for (int attempt = 1; attempt <= 2 && !left.isEmpty(); attempt++) {
            silent = new TreeMap<>(ask(left, runner));
            silent.values().removeIf(Sighting::answers);
            left = silent.keySet();
        }
        return silent;
    }

    /** Records that a run has shut the node down, so that its later silence means "off". */
    public void recordShutdown(Target target) {
        presenceListener.wasShutDown(target);
    }

    /** Returns empty if the node has no BMC that can be read. */
    public Optional<PowerState> powerOf(Target target, CommandRunner runner) {
        return inventory
                .cluster(target.cluster())
                .flatMap(cluster -> cluster.node(target.node()))
                .filter(Node::canShowItsPower)
                .map(node -> new Power(runner).read(target));
    }
}
