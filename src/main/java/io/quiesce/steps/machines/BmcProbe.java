package io.quiesce.steps.machines;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.ExpectedMachine;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Sends;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.remote.power.Power;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.SystemUuid;
import io.quiesce.run.lock.BmcIdentities;
import io.quiesce.run.lock.BmcIdentities.StoredNodeIdentity;
import io.quiesce.run.lock.VerifiedBmc;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Probes nodes together with their BMCs. Stores the identity of each node that answers, so that its BMC can be verified
 * later, when the node is silent.
 */
@Sends(
        value = "cat /sys/class/dmi/id/product_uuid",
        source = "Linux, Documentation/ABI/stable/sysfs-firmware-dmi",
        seen = "6.1")
@Sends(value = "dmidecode -s system-uuid", source = "dmidecode 3.4, dmidecode(8)")
@Component
record BmcProbe(BmcIdentities bmcs, Inventory inventory, FanOut fanOut) {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Only root may read the UUID. */
    private static final String READ_IDENTITY = ExpectedMachine.READ_ID + """
            uuid=$(cat /sys/class/dmi/id/product_uuid 2>/dev/null || dmidecode -s system-uuid 2>/dev/null)
            printf '%s\\n' "$id" "$uuid"
            """;

    /** The current answers of one node and its BMC. */
    private record NodeAndBmc(CommandResult host, Optional<BmcReading> bmc) {}

    /**
     * Probes the given nodes.
     *
     * @return all nodes of the inventory; those that were not asked carry only stored facts
     */
    List<BmcObservation> probe(Collection<Target> asked, CommandRunner runner) {
        Map<Target, NodeAndBmc> answers = fanOut.runOnEach(asked, target -> ask(target, runner));
        answers.forEach((target, each) -> saveIdentity(target, each.host()));
        Map<Target, StoredNodeIdentity> known = new HashMap<>();
        bmcs.findAll().forEach(each -> known.put(new Target(each.cluster(), each.node()), each));
        List<BmcObservation> nodes = new ArrayList<>();
        for (Cluster cluster : inventory.clusters()) {
            for (Node node : cluster.nodes()) {
                Target target = new Target(cluster.name(), node.name());
                StoredNodeIdentity stored = known.get(target);
                boolean isSameAddress = stored != null && stored.address().equals(sshEndpoint(node));
                nodes.add(observation(target, node, answers.get(target), isSameAddress ? stored : null));
            }
        }
        return nodes;
    }

    /** Stores the identity of each node that answers, without asking any BMC. */
    void remember(Collection<Target> asked, CommandRunner runner) {
        fanOut.runOnEach(asked, target -> askIdentity(target, runner)).forEach(this::saveIdentity);
    }

    private static CommandResult askIdentity(Target target, CommandRunner runner) {
        return runner.run(
                target,
                Command.readOnly("which-system", READ_IDENTITY, DEADLINE).describedAs("Read the machine's UUID"));
    }

    private NodeAndBmc ask(Target target, CommandRunner runner) {
        if (!node(target).canShowItsPower()) {
            return new NodeAndBmc(askIdentity(target, runner), Optional.empty());
        }
        Power control = new Power(runner);
        PowerState power = control.read(target);
        Optional<SystemUuid> shown = power instanceof PowerState.PowerUnknown ? Optional.empty() : control.uuid(target);
        CommandResult host = askIdentity(target, runner);
        if (host instanceof Exited && power instanceof PowerState.Off) {
            // the node may have come up between the two queries
            power = control.read(target);
        }
        return new NodeAndBmc(host, Optional.of(new BmcReading(power, shown)));
    }

    private Node node(Target target) {
        return inventory.require(target.cluster()).node(target.node()).orElseThrow();
    }

    private static String sshEndpoint(Node node) {
        return node.address() + ":" + node.port();
    }

    private void saveIdentity(Target target, CommandResult host) {
        if (host instanceof Exited exited && exited.ok()) {
            List<String> lines = exited.out().lines();
            String idLine = lines.isEmpty() ? "" : lines.get(0);
            String rest = exited.out().text().substring(idLine.length());
            String uuid = SystemUuid.findIn(rest).map(SystemUuid::text).orElse("");
            bmcs.saveIdentity(target.cluster(), target.node(), sshEndpoint(node(target)), idLine.strip(), uuid);
        }
    }

    private static BmcObservation observation(
            Target target, Node node, @Nullable NodeAndBmc answers, @Nullable StoredNodeIdentity stored) {
        NodePresence presence = answers == null ? NodePresence.UNKNOWN : NodePresence.of(answers.host());
        Optional<BmcReading> answer = answers == null ? Optional.empty() : answers.bmc();
        Optional<SystemUuid> system = stored == null ? Optional.empty() : SystemUuid.findIn(stored.systemUuid());
        String address = node.bmcAddress();
        Optional<SystemUuid> shown = answer.flatMap(BmcReading::uuid);
        VerifiedBmc now = new VerifiedBmc(address, shown.map(SystemUuid::text).orElse(""));
        boolean changed =
                !address.isEmpty() && stored != null && stored.changed().equals(now);
        return new BmcObservation(target, sshEndpoint(node), presence, system, address, answer, changed);
    }
}
