package io.quiesce.remote.power;

import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** One node of one cluster, with this BMC or none. */
final class Nodes {

    static final Target N1 = new Target("ovs", "n1");

    private Nodes() {}

    static Node node(Optional<Bmc> power) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Node("n1", "127.0.0.1", 22, Set.of(OpenVStorage.EXTRA), ssh, power);
    }

    static Inventory with(Bmc power) {
        return with(Optional.of(power));
    }

    static Inventory with(Optional<Bmc> power) {
        return new Inventory(List.of(new Cluster("ovs", OpenVStorage.STACK, List.of(node(power)), List.of())));
    }

    /** Returns a supplier that reads the power state anew on each call. */
    static Supplier<PowerState> reading(PowerDrivers controls, Bmc control) {
        PoweredRunner runner = new PoweredRunner(new ScriptedCommandRunner(), with(control), controls);
        return () -> new Power(runner).read(N1);
    }

    static PowerDrivers controls(Map<String, String> environment) {
        return controls(environment, Duration.ofSeconds(5), Duration.ofSeconds(10));
    }

    static PowerDrivers controls(Map<String, String> environment, Duration connect, Duration request) {
        ManagementHosts unused = (host, like, command) -> {
            throw new AssertionError("no test of these controls has a management host");
        };
        return new PowerDrivers(environment, unused, connect, request, "ipmitool", () -> true);
    }
}
