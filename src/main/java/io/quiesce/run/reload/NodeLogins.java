package io.quiesce.run.reload;

import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Preserves each node's address, port and user. The inventory's text alone does not, if it names an ssh_config. Pure.
 */
final class NodeLogins {

    record Login(String cluster, String node, String address, int port, String user) {}

    private NodeLogins() {}

    /** Returns the logins as JSON. */
    static String toJson(Inventory inventory) {
        return Json.write(inventory.clusters().stream()
                .flatMap(cluster -> cluster.nodes().stream()
                        .map(node -> new Login(
                                cluster.name(),
                                node.name(),
                                node.address(),
                                node.port(),
                                node.ssh().user())))
                .toList());
    }

    /** Returns the inventory with the logins that {@link #toJson} has written. */
    static Inventory restored(String json, Inventory inventory) {
        Map<List<String>, Login> logins = new HashMap<>();
        for (Login login : Json.read("the logins of a run", json, Login[].class)) {
            logins.put(List.of(login.cluster(), login.node()), login);
        }
        List<Cluster> clusters = inventory.clusters().stream()
                .map(cluster -> restored(cluster, logins))
                .toList();
        return new Inventory(new Inventory.Entries(
                clusters, inventory.sites(), inventory.entries().approvals()));
    }

    private static Cluster restored(Cluster cluster, Map<List<String>, Login> logins) {
        List<Node> nodes = cluster.nodes().stream()
                .map(node -> {
                    Login login = logins.get(List.of(cluster.name(), node.name()));
                    return login == null ? node : restored(node, login);
                })
                .toList();
        return new Cluster(
                cluster.name(),
                cluster.stack(),
                nodes,
                cluster.vpools(),
                cluster.applications(),
                cluster.facts(),
                cluster.schedule(),
                cluster.battery(),
                cluster.secrets(),
                cluster.tolerance());
    }

    private static Node restored(Node node, Login login) {
        SshAccess ssh = node.ssh();
        return new Node(
                node.name(),
                login.address(),
                login.port(),
                node.roles(),
                new SshAccess(login.user(), ssh.options(), ssh.jump(), ssh.sudo()),
                node.power(),
                node.facts(),
                node.reboot(),
                silenceAt(login.address(), node));
    }

    /** Replaces the node's address in its alert silence matchers, where it appears as a regular expression. */
    private static Map<String, String> silenceAt(String address, Node node) {
        Map<String, String> matchers = new TreeMap<>(node.silence());
        matchers.replaceAll(
                (label, regex) -> regex.replace(node.address().replace(".", "\\."), address.replace(".", "\\.")));
        return matchers;
    }
}
