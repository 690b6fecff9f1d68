package io.quiesce.steps;

import io.quiesce.command.Command;
import io.quiesce.command.CommandResult;
import io.quiesce.command.CommandResult.Exited;
import io.quiesce.command.CommandRunner;
import io.quiesce.command.FanOut;
import io.quiesce.command.NodePresence;
import io.quiesce.command.Sends;
import io.quiesce.command.Target;
import io.quiesce.hosts.Identity;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.lease.Controllers;
import io.quiesce.lease.Controllers.Changed;
import io.quiesce.lease.Controllers.Known;
import io.quiesce.power.Power;
import io.quiesce.power.PowerState;
import io.quiesce.power.SystemUuid;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.stereotype.Component;

/**
 * Probes nodes together with their management controllers. Stores the identity of each node that answers, so that its
 * controller can be verified later, when the node is silent.
 */
@Sends(
        value = "cat /sys/class/dmi/id/product_uuid",
        source = "Linux, Documentation/ABI/stable/sysfs-firmware-dmi",
        seen = "6.1")
@Sends(value = "dmidecode -s system-uuid", source = "dmidecode 3.4, dmidecode(8)")
@Component
final class ControllerLook {

    private static final Duration DEADLINE = Duration.ofSeconds(10);

    /** Only root may read the UUID. */
    private static final String WHO = Identity.READ_ID
            + """
            uuid=$(cat /sys/class/dmi/id/product_uuid 2>/dev/null || dmidecode -s system-uuid 2>/dev/null)
            printf '%s\\n' "$id" "$uuid"
            """;

    private final Controllers controllers;
    private final Inventory inventory;
    private final FanOut fanOut;

    ControllerLook(Controllers controllers, Inventory inventory, FanOut fanOut) {
        this.controllers = controllers;
        this.inventory = inventory;
        this.fanOut = fanOut;
    }

    /** The current answers of one node and its controller. */
    private record Said(CommandResult host, Optional<PowerState> power, Optional<SystemUuid> shown) {}

    /**
     * Probes the given nodes.
     *
     * @return all nodes of the inventory; those that were not asked carry only stored facts
     */
    List<ControlledNode> look(Collection<Target> asked, CommandRunner runner) {
        Map<Target, Said> said = fanOut.over(asked, target -> ask(target, runner));
        said.forEach((target, each) -> keep(target, each.host()));
        Map<Target, Known> known = new HashMap<>();
        controllers.all().forEach(each -> known.put(new Target(each.cluster(), each.node()), each));
        List<ControlledNode> nodes = new ArrayList<>();
        for (Cluster cluster : inventory.clusters()) {
            for (Node node : cluster.nodes()) {
                Target target = new Target(cluster.name(), node.name());
                nodes.add(seen(
                        target,
                        node,
                        Optional.ofNullable(said.get(target)),
                        Optional.ofNullable(known.get(target))
                                .filter(each -> each.address().equals(machine(node)))));
            }
        }
        return nodes;
    }

    /** Stores the identity of each node that answers, without asking any controller. */
    void remember(Collection<Target> asked, CommandRunner runner) {
        fanOut.over(asked, target -> who(target, runner)).forEach(this::keep);
    }

    private static CommandResult who(Target target, CommandRunner runner) {
        return runner.run(target, Command.read("which-system", WHO, DEADLINE));
    }

    private Said ask(Target target, CommandRunner runner) {
        boolean readable = node(target).canShowItsPower();
        Power control = new Power(runner);
        Optional<PowerState> power = readable ? Optional.of(control.read(target)) : Optional.empty();
        Optional<SystemUuid> shown =
                power.filter(state -> !(state instanceof PowerState.Unknown)).flatMap(state -> control.uuid(target));
        CommandResult host = who(target, runner);
        if (host instanceof Exited
                && power.filter(PowerState.Off.class::isInstance).isPresent()) {
            // the node may have come up between the two queries
            power = Optional.of(control.read(target));
        }
        return new Said(host, power, shown);
    }

    private Node node(Target target) {
        return inventory.require(target.cluster()).node(target.node()).orElseThrow();
    }

    private static String machine(Node node) {
        return node.address() + ":" + node.port();
    }

    private void keep(Target target, CommandResult host) {
        if (host instanceof Exited exited && exited.ok()) {
            List<String> lines = exited.out().lines();
            controllers.answered(
                    target.cluster(),
                    target.node(),
                    machine(node(target)),
                    lines.isEmpty() ? "" : lines.get(0).strip(),
                    SystemUuid.in(exited.out()
                                    .text()
                                    .substring(
                                            lines.isEmpty() ? 0 : lines.get(0).length()))
                            .map(SystemUuid::text)
                            .orElse(""));
        }
    }

    private static ControlledNode seen(Target target, Node node, Optional<Said> said, Optional<Known> known) {
        Optional<SystemUuid> shown = said.flatMap(Said::shown);
        Changed now = new Changed(node.controller(), shown.map(SystemUuid::text).orElse(""));
        return new ControlledNode(
                target,
                machine(node),
                said.map(each -> NodePresence.of(each.host())).orElse(NodePresence.UNKNOWN),
                known.map(Known::systemUuid).flatMap(SystemUuid::in),
                node.controller(),
                said.flatMap(Said::power),
                shown,
                !node.controller().isEmpty()
                        && known.map(Known::changed).filter(now::equals).isPresent());
    }
}
