package io.quiesce.app.cli.inventory;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.remote.power.PowerDrivers;
import io.quiesce.remote.power.PoweredRunner;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretProblem;
import io.quiesce.remote.ssh.Keyring;
import io.quiesce.remote.ssh.SshCommandRunner;
import io.quiesce.remote.ssh.SshSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The result of trying all nodes of an inventory, over the same connections that a run would use.
 *
 * @param warnings keys and secrets that cannot be used. One that a node needs also fails that node
 */
record ConnectionCheck(List<String> warnings, List<NodeHealth> nodes) {

    static ConnectionCheck of(Inventory inventory) {
        List<String> warnings = new ArrayList<>();
        new Keyring().faults(inventory).forEach(fault -> warnings.add(fault.sentences()));
        SecretProblem.findAll(inventory, new SecretFetcher(System.getenv()), true)
                .forEach(problem -> warnings.add(text(problem)));
        Map<Target, Node> nodes = AllNodes.byTarget(inventory);
        try (SshCommandRunner plain = new SshCommandRunner(
                        target -> Optional.ofNullable(nodes.get(target)).map(ConnectionCheck::withoutSudo),
                        SshSettings.DEFAULTS);
                SshCommandRunner shells = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            PowerDrivers neverSwitching = new PowerDrivers(System.getenv(), shells::runOn, () -> false);
            NodeProber prober =
                    new NodeProber(plain, new PoweredRunner(shells, inventory, neverSwitching), shells::runOn);
            Map<Target, NodeHealth> health = AllNodes.mapInParallel(
                    nodes,
                    (target, node) -> prober.probe(
                            target, node, inventory.require(target.cluster()).stack()));
            return new ConnectionCheck(warnings, List.copyOf(health.values()));
        }
    }

    /**
     * Adds the secret store's error output. It may hold an unmasked secret, so it is shown only here and never
     * recorded.
     */
    private static String text(SecretProblem problem) {
        String said = SecretMask.KNOWN.hide(problem.cause().errorOutput()).strip();
        return said.isEmpty() ? problem.text() : problem.text() + " Its error output: " + said;
    }

    private static Node withoutSudo(Node node) {
        SshAccess ssh = node.ssh();
        return new Node(
                node.name(),
                node.address(),
                node.port(),
                node.roles(),
                new SshAccess(ssh.user(), ssh.options(), ssh.jump(), false));
    }
}
