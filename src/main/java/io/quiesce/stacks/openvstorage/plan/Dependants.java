package io.quiesce.stacks.openvstorage.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.volumes.EdgeClient;
import io.quiesce.stacks.openvstorage.volumes.VolumeDependencies.GuestDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the guests, clients and volumes elsewhere that depend on one node. Pure.
 *
 * <p>A volume does not follow its guest: framework 2.9 turns the migration off (ovs/lib/storagerouter.py). Another node
 * takes it over only with fencing (volumedriver 6.17, ObjectRouter::permit_steal_).
 *
 * @param owned the keys of the node's volumes
 */
record Dependants(PreflightReadings preflight, Target nodeToStop, Set<String> owned) {

    List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(clients());
        for (Target other : preflight.facts().keySet()) {
            if (!other.equals(nodeToStop)) {
                findings.addAll(guestsOn(other));
                findings.addAll(metadataOfVolumesOn(other));
            }
        }
        return findings;
    }

    private List<Finding> guestsOn(Target other) {
        Map<String, List<String>> used = new TreeMap<>();
        Map<String, List<String>> unidentified = new TreeMap<>();
        for (GuestDisk disk : preflight.dependenciesOn(other).guestDisks()) {
            if (preflight.mayRun(disk.guest(), other)
                    && disk.volume().map(owned::contains).orElse(!owned.isEmpty())) {
                (disk.volume().isPresent() ? used : unidentified)
                        .computeIfAbsent(disk.guest(), any -> new ArrayList<>())
                        .add(disk.file());
            }
        }
        List<Finding> findings = new ArrayList<>();
        String name = nodeToStop.node();
        used.forEach((guest, disks) ->
                findings.add(blocks(name, NodeStopCode.GUEST_USES_VOLUMES, guest, other.node(), name, disks)));
        unidentified.forEach((guest, disks) ->
                findings.add(needsConsent(name, NodeStopCode.GUEST_MAY_USE_VOLUMES, guest, other.node(), name, disks)
                        .withKind("disks of %s on %s".formatted(guest, other.node()))));
        return findings;
    }

    /**
     * Finds the network clients that depend on the node. They may reach its volumes through any other node.
     * {@link Clients} reports those on the node itself, and those outside the cluster that connect to it directly.
     */
    private List<Finding> clients() {
        List<Finding> findings = new ArrayList<>();
        Map<Target, Set<String>> usesByNode = new TreeMap<>();
        Map<String, String> names = preflight.diskNames();
        for (Target portal : preflight.facts().keySet()) {
            findings.addAll(Clients.unread(preflight, portal));
            for (EdgeClient client : preflight.edgeClients(portal)) {
                String key = client.vpool() + "/" + client.volume();
                String volume = names.getOrDefault(key, key);
                Optional<Target> node = preflight.nodeAt(client.address(), portal);
                if (node.isPresent() && (portal.equals(nodeToStop) || owned.contains(key))) {
                    usesByNode
                            .computeIfAbsent(node.get(), any -> new TreeSet<>())
                            .add(volume);
                } else if (!portal.equals(nodeToStop) && owned.contains(key)) {
                    findings.add(needsConsent(
                                    nodeToStop.node(),
                                    NodeStopCode.OUTSIDE_CLIENT_USES_VOLUME,
                                    client.address(),
                                    volume,
                                    nodeToStop.node())
                            .withKind("client %s of %s".formatted(client.address(), key)));
                }
            }
        }
        for (String address : preflight.nfsClients(nodeToStop).asOptional().orElse(Set.of())) {
            preflight
                    .nodeAt(address, nodeToStop)
                    .ifPresent(node -> usesByNode
                            .computeIfAbsent(node, any -> new TreeSet<>())
                            .add("NFS"));
        }
        usesByNode.remove(nodeToStop);
        usesByNode.forEach((node, uses) -> findings.add(
                blocks(nodeToStop.node(), NodeStopCode.NODE_USES_STORAGE, node.node(), nodeToStop.node(), uses)));
        return findings;
    }

    /**
     * Warns of the owner's volumes whose master metadata server is on the node to be stopped. Such a volume tries its
     * slaves in turn, and fails if none works (MDSMetaDataStore::do_failover_).
     */
    private List<Finding> metadataOfVolumesOn(Target owner) {
        List<Finding> findings = new ArrayList<>();
        Map<String, String> names = preflight.diskNames();
        preflight.dependenciesOn(owner).metadataServers().forEach((key, addresses) -> {
            if (preflight.nodeAt(addresses.get(0), owner).equals(Optional.of(nodeToStop))) {
                boolean hasSlave = addresses.stream()
                        .flatMap(address -> preflight.nodeAt(address, owner).stream())
                        .anyMatch(node -> !node.equals(nodeToStop) && runsVolumedriverOf(key, node));
                NodeStopCode code = hasSlave ? NodeStopCode.METADATA_FAILS_OVER : NodeStopCode.METADATA_WITHOUT_SLAVE;
                findings.add(needsConsent(
                                nodeToStop.node(), code, names.getOrDefault(key, key), owner.node(), nodeToStop.node())
                        .withKind(code + " " + key));
            }
        });
        return findings;
    }

    /** A metadata server is a part of its vPool's volumedriver. */
    private boolean runsVolumedriverOf(String volume, Target node) {
        String vpool = volume.substring(0, volume.indexOf('/'));
        return preflight
                .volumesOn(node)
                .filter(report -> report.listed().contains(vpool))
                .isPresent();
    }
}
