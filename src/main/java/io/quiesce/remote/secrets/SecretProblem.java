package io.quiesce.remote.secrets;

import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SecretSource.SecretCommand;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A secret of the inventory that cannot be fetched. This is only a warning, since most plans may not need it.
 *
 * @param nodes the nodes whose BMCs have this password; empty for a secret of the cluster
 * @param name the name of a cluster's secret; empty for a BMC password
 */
public record SecretProblem(String cluster, List<String> nodes, String name, SecretUnavailableException cause) {

    private static final int MAX_NAMED = 5;

    /**
     * Fetches the BMC passwords and the secrets of all clusters.
     *
     * @param runCommands whether to try those that come from a command, which may take 20 seconds each
     */
    public static List<SecretProblem> findAll(Inventory inventory, SecretFetcher fetcher, boolean runCommands) {
        List<SecretProblem> problems = new ArrayList<>();
        for (Cluster cluster : inventory.clusters()) {
            passwords(cluster).forEach((source, nodes) -> {
                try {
                    if (runCommands || !(source instanceof SecretCommand)) {
                        fetcher.fetchFirstLine(source, "password");
                    }
                } catch (SecretUnavailableException e) {
                    problems.add(new SecretProblem(cluster.name(), List.copyOf(nodes), "", e));
                }
            });
            new TreeMap<>(cluster.secrets()).forEach((name, source) -> {
                try {
                    if (runCommands || !(source instanceof SecretCommand)) {
                        fetcher.fetchWhole(source);
                    }
                } catch (SecretUnavailableException e) {
                    problems.add(new SecretProblem(cluster.name(), List.of(), name, e));
                }
            });
        }
        return problems;
    }

    private static Map<SecretSource, List<String>> passwords(Cluster cluster) {
        Map<SecretSource, List<String>> nodes = new LinkedHashMap<>();
        for (Node node : cluster.nodes()) {
            node.power()
                    .flatMap(SecretProblem::password)
                    .ifPresent(source -> nodes.computeIfAbsent(source, any -> new ArrayList<>())
                            .add(node.name()));
        }
        return nodes;
    }

    private static Optional<SecretSource> password(Bmc power) {
        if (power instanceof Bmc.Redfish redfish) {
            return Optional.of(redfish.password());
        }
        return power instanceof Bmc.Ipmi ipmi ? Optional.of(ipmi.password()) : Optional.empty();
    }

    /** Says what is missing, why, and what follows. */
    public String text() {
        if (nodes.isEmpty()) {
            return "The secret %s of %s is unavailable: %s. A plan that needs it is blocked."
                    .formatted(name, cluster, cause.why());
        }
        String named = String.join(", ", nodes.subList(0, Math.min(nodes.size(), MAX_NAMED)))
                + (nodes.size() > MAX_NAMED ? " and %d more".formatted(nodes.size() - MAX_NAMED) : "");
        return "The BMC password of %s in %s is unavailable: %s. Its power must be switched by hand."
                .formatted(named, cluster, cause.why());
    }
}
