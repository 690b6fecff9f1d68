package io.quiesce.run.reload;

import io.quiesce.inventory.Address;
import io.quiesce.inventory.ApprovalKeys;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Site;
import io.quiesce.inventory.yaml.InventoryVersion;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file's inventory, with the locked clusters and sites as their runs know them. Their approval rules follow the
 * file, as long as it has them. Immutable.
 */
final class MergedInventory {

    private final InventoryVersion file;

    /** The clusters and sites that the file has changed or dropped under a lock, with the version that still counts. */
    private final SortedMap<String, InventoryVersion> kept = new TreeMap<>();

    private final Inventory inventory;

    /** @param locked the version of each locked cluster and site, by name */
    MergedInventory(InventoryVersion file, Map<String, InventoryVersion> locked) {
        this.file = file;
        locked.forEach((name, version) -> {
            if (differs(name, version.inventory(), file.inventory())) {
                kept.put(name, version);
            }
        });
        // a site's run does not lock the clusters that it leaves out, but its plan lists them
        locked.forEach((name, version) -> version.inventory().site(name).stream()
                .flatMap(site -> site.clusters().stream())
                .filter(cluster -> file.inventory().clusterOrSite(cluster).isEmpty())
                .forEach(cluster -> kept.putIfAbsent(cluster, version)));
        this.inventory = kept.isEmpty() ? file.inventory() : merged();
    }

    private static boolean differs(String name, Inventory old, Inventory now) {
        return old.clusterOrSite(name).isPresent()
                && !(old.cluster(name).equals(now.cluster(name))
                        && old.site(name).equals(now.site(name)));
    }

    private Inventory merged() {
        Map<String, Cluster> clusters = new LinkedHashMap<>();
        Map<String, Site> sites = new LinkedHashMap<>();
        file.inventory().clusters().forEach(cluster -> clusters.put(cluster.name(), cluster));
        file.inventory().sites().forEach(site -> sites.put(site.name(), site));
        Map<String, ApprovalKeys> approvals =
                new HashMap<>(file.inventory().entries().approvals());
        kept.forEach((name, version) -> {
            Inventory old = version.inventory();
            if (file.inventory().clusterOrSite(name).isEmpty()) {
                approvals.put(name, old.entries().approvals().getOrDefault(name, ApprovalKeys.NONE));
            }
            old.cluster(name).ifPresentOrElse(cluster -> clusters.put(name, cluster), () -> clusters.remove(name));
            old.site(name).ifPresentOrElse(site -> sites.put(name, site), () -> sites.remove(name));
        });
        return new Inventory(
                new Inventory.Entries(List.copyOf(clusters.values()), List.copyOf(sites.values()), approvals));
    }

    Inventory inventory() {
        return inventory;
    }

    /** Returns the version from which a cluster or site comes. */
    InventoryVersion sourceOf(String name) {
        return kept.getOrDefault(name, file);
    }

    List<PendingChange> pending() {
        return kept.keySet().stream()
                .map(name -> new PendingChange(
                        name, file.inventory().clusterOrSite(name).isEmpty()))
                .toList();
    }

    /**
     * Returns why these clusters cannot be locked now. A rename or a move leaves a host in two clusters while the
     * change is pending, and the locks by machine identity cover only hosts that are on.
     */
    Optional<String> overlap(Collection<String> clusters) {
        for (String pending : kept.keySet()) {
            Set<String> taken = nodes(pending).flatMap(MergedInventory::places).collect(Collectors.toSet());
            for (String cluster : clusters) {
                Optional<Node> shared = nodes(cluster)
                        .filter(node -> !cluster.equals(pending) && places(node).anyMatch(taken::contains))
                        .findFirst();
                if (shared.isPresent()) {
                    return Optional.of(("The node %s of %s is still part of the cluster %s, whose change in the"
                                    + " inventory waits for the end of a run.")
                            .formatted(shared.get().name(), cluster, pending));
                }
            }
        }
        return Optional.empty();
    }

    private Stream<Node> nodes(String cluster) {
        return inventory.cluster(cluster).stream().flatMap(its -> its.nodes().stream());
    }

    private static Stream<String> places(Node node) {
        String host = Address.canonical(node.address()).orElse(node.address());
        return Stream.of(host + " port " + node.port(), node.bmcAddress().toLowerCase(Locale.ROOT))
                .filter(place -> !place.isEmpty());
    }
}
