package io.quiesce.app.cli.inventory;

import io.quiesce.app.cli.Spelling;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The roles to which the runbooks of a stack from scripts give a meaning. An inventory may use any others, so a
 * mistake here is a warning. Pure.
 *
 * @param needed each of these must be the role of some node
 */
record ShippedRoles(List<String> known, List<String> needed) {

    private static final String MEMBER = "member";
    private static final String ETCD_ONLY = "etcd-only";

    static ShippedRoles of(String stack) {
        return switch (stack) {
            case "ceph" ->
                new ShippedRoles(List.of("mon", "osd", "mgr", "mds", "rgw", "admin", "client"), List.of("mon", "osd"));
            case "patroni" -> new ShippedRoles(List.of(MEMBER, ETCD_ONLY), List.of());
            default -> new ShippedRoles(List.of(MEMBER), List.of());
        };
    }

    /** Returns the roles of the cluster that mean nothing to its stack. A built-in stack has refused those already. */
    static List<String> unknownIn(Cluster cluster) {
        return cluster.stack().roles().isEmpty()
                ? wordsIn(cluster)
                        .filter(word -> !of(cluster.stack().id()).known.contains(word))
                        .toList()
                : List.of();
    }

    /** Returns why the shipped runbooks cannot work with these roles, or would leave a node out. */
    static List<String> warnings(Cluster cluster) {
        ShippedRoles roles = of(cluster.stack().id());
        List<String> warnings = new ArrayList<>();
        roles.needed.stream()
                .filter(role -> wordsIn(cluster).noneMatch(role::equals))
                .forEach(role -> warnings.add("No node of the cluster %s has the role %s, so its runbooks cannot run."
                        .formatted(cluster.name(), role)));
        List<String> meaningful =
                roles.known.stream().filter(role -> !role.equals(MEMBER)).toList();
        for (String word : unknownIn(cluster)) {
            Spelling.nearest(word, meaningful)
                    .ifPresent(meant ->
                            warnings.add("The cluster %s has the role '%s', which its runbooks ignore. Did you mean %s?"
                                    .formatted(cluster.name(), word, meant)));
        }
        if (roles.known.contains(ETCD_ONLY) && cluster.nodes().stream().allMatch(ShippedRoles::hasOnlyEtcd)) {
            warnings.add("Every node of the cluster %s has the role %s, so it has no Patroni member."
                    .formatted(cluster.name(), ETCD_ONLY));
        }
        return warnings;
    }

    private static boolean hasOnlyEtcd(Node node) {
        return node.roles().contains(new Role(ETCD_ONLY));
    }

    private static Stream<String> wordsIn(Cluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> node.roles().stream())
                .map(Role::word)
                .distinct()
                .sorted();
    }
}
