package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.vms.GuestDisk;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the Edge and NFS clients that lose their disks when nodes go down, and that Quiesce does not stop. Pure.
 *
 * @param known the keys of the clients that people have accepted, see {@link #keys}
 */
public record Clients(PreflightReadings preflight, Set<String> known) {
    private static final String NFS = "NFS";

    /** @param use a volume as {@code vpool/id}, or {@link #NFS} */
    private record Connection(Target portal, String address, String use) {}

    /** Returns the warnings about clients that are not known, and about the lists that could not be read. */
    public List<Finding> find(Collection<Target> leaving) {
        List<Finding> findings = new ArrayList<>();
        for (Target node : leaving) {
            findings.addAll(unread(preflight, node));
            if (preflight.nfsClients(node) instanceof NotRead<Set<String>> failed) {
                findings.add(Finding.needsConsent(node.node(), VPoolCode.NFS_UNREAD, failed.why())
                        .withKind(NFS));
            }
            findings.add(findOutside(node));
            findings.add(findLocal(node));
        }
        // this also drops the findings that name no client
        findings.removeIf(finding -> known.containsAll(keys(List.of(finding))));
        return findings;
    }

    /** Warns where a volumedriver that can list its clients has failed to. */
    static List<Finding> unread(PreflightReadings preflight, Target node) {
        return preflight.volumesOn(node).map(VolumeReport::clientsUnread).orElse(Map.of()).entrySet().stream()
                .map(vpool -> Finding.needsConsent(
                                node.node(), VPoolCode.CLIENTS_UNREAD, vpool.getKey(), vpool.getValue())
                        .withKind("clients of " + vpool.getKey()))
                .toList();
    }

    /**
     * Returns a key for each thing that a person accepts with these findings. An outside client counts by its address,
     * since it may reconnect through another node.
     */
    public static Set<String> keys(List<Finding> findings) {
        Set<String> keys = new TreeSet<>();
        for (Finding finding : findings) {
            List<String> clients = finding.values().getOrDefault("clients", List.of());
            if (VPoolCode.OUTSIDE_CLIENTS.id().equals(finding.code())) {
                clients.forEach(client -> keys.add(client.split(" ", 2)[0]));
            } else if (VPoolCode.LOCAL_CLIENTS.id().equals(finding.code())) {
                clients.forEach(use -> keys.add(finding.subject() + " " + use));
            } else if (finding.kind() != null) {
                keys.add(finding.subject() + " " + finding.kind());
            }
        }
        return keys;
    }

    private Finding findOutside(Target portal) {
        Map<String, Set<String>> usesByAddress = new TreeMap<>();
        connections(portal)
                .filter(client -> preflight.nodeAt(client.address, portal).isEmpty() && !known.contains(client.address))
                .forEach(client -> usesByAddress
                        .computeIfAbsent(client.address, any -> new TreeSet<>())
                        .add(client.use));
        List<String> clients = usesByAddress.entrySet().stream()
                .map(use -> use.getKey() + " (" + String.join(", ", use.getValue()) + ")")
                .toList();
        return Finding.needsConsent(portal.node(), VPoolCode.OUTSIDE_CLIENTS, clients)
                .withKind("clients " + usesByAddress.keySet());
    }

    /** A client on the node may connect through any other. A connection without an open volume has nothing to lose. */
    private Finding findLocal(Target node) {
        Set<String> uses = preflight.facts().keySet().stream()
                .flatMap(this::connections)
                .filter(client ->
                        preflight.nodeAt(client.address, client.portal).equals(Optional.of(node)))
                .map(Connection::use)
                .filter(use -> !use.endsWith("/") && !isOfGuest(use, node) && !known.contains(node.node() + " " + use))
                .collect(Collectors.toCollection(TreeSet::new));
        return Finding.needsConsent(node.node(), VPoolCode.LOCAL_CLIENTS, uses);
    }

    private boolean isOfGuest(String use, Target node) {
        if (use.equals(NFS)) {
            return preflight.machinesToStop(node).stream()
                    .flatMap(guest -> guest.disks().orElse(List.of()).stream())
                    .anyMatch(GuestDisk::liesOnNfs);
        }
        return preflight.dependenciesOn(node).guestDisks().stream()
                .anyMatch(disk -> disk.volume().equals(Optional.of(use)) && preflight.mayRun(disk.guest(), node));
    }

    private Stream<Connection> connections(Target portal) {
        return Stream.concat(
                preflight.edgeClients(portal).stream()
                        .map(client ->
                                new Connection(portal, client.address(), client.vpool() + "/" + client.volume())),
                preflight.nfsClients(portal).asOptional().orElse(Set.of()).stream()
                        .map(address -> new Connection(portal, address, NFS)));
    }
}
