package io.quiesce.inventory;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One member of a cluster.
 *
 * @param name unique in its cluster
 * @param address a host name or an IP address
 * @param port the SSH port, 1 to 65535
 * @param roles the roles according to the inventory; the actual roles are read from the node
 * @param power empty if the inventory gives no means of switching power; the node can then only be asked to shut down
 * @param facts the node's own facts, such as its rack, without those of its cluster
 * @param silence the matchers of its Alertmanager silences: a regular expression for each label; none if it gets no
 *     silence
 */
public record Node(
        String name,
        String address,
        int port,
        Set<Role> roles,
        SshAccess ssh,
        Optional<Bmc> power,
        Map<String, List<String>> facts,
        RebootSettings reboot,
        Map<String, String> silence) {

    public Node {
        Names.require("node", name);
        if (port < 1 || port > 65_535) {
            throw new IllegalArgumentException("the port of %s is %d, expected 1 to 65535".formatted(name, port));
        }
        roles = Set.copyOf(roles);
        facts = Map.copyOf(facts);
        silence = Map.copyOf(silence);
    }

    /** A node without facts and reboot settings. */
    public Node(String name, String address, int port, Set<Role> roles, SshAccess ssh, Optional<Bmc> power) {
        this(name, address, port, roles, ssh, power, Map.of(), RebootSettings.DEFAULTS, Map.of());
    }

    /** A node without a BMC or any other means of switching power. */
    public Node(String name, String address, int port, Set<Role> roles, SshAccess ssh) {
        this(name, address, port, roles, ssh, Optional.empty());
    }

    /** Whether Quiesce can switch the node on; otherwise a person presses the button. */
    public boolean canBeSwitchedOn() {
        return power.isPresent() && !(power.get() instanceof Bmc.PowerButton);
    }

    /** Whether Quiesce can cut the power if the node does not shut down; otherwise a person does it. */
    public boolean canBeCutOff() {
        return power.flatMap(Bmc::bmcAddress).isPresent();
    }

    /** Returns the address of the node's BMC; empty if the node has none. */
    public String bmcAddress() {
        return power.flatMap(Bmc::bmcAddress).orElse("");
    }

    /** Whether Quiesce can read the power state; otherwise it relies on a person or on the node's reachability. */
    public boolean canShowItsPower() {
        return power.flatMap(Bmc::bmcAddress).isPresent();
    }
}
