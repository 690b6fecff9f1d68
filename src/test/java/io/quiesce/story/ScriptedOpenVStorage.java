package io.quiesce.story;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.basics.Json;
import io.quiesce.command.CommandResult;
import io.quiesce.vxvm.probes.Framed;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Open vStorage with three masters, two extra nodes and a backend node. Each master and extra node owns one volume of
 * vpool1, which is named after the node. The guests db01 and web01 run, and build01 is off.
 */
final class ScriptedOpenVStorage extends ScriptedCluster {

    static final List<String> MASTERS = List.of("ovs-m1", "ovs-m2", "ovs-m3");
    static final List<String> STORAGE_NODES = List.of("ovs-e1", "ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");

    private static final Map<String, String> GUESTS = Map.of("db01", "ovs-m1", "web01", "ovs-e1", "build01", "ovs-m3");
    private static final List<String> ARAKOON_CLUSTERS = List.of("ovsdb", "voldrv");

    /** The name of Quiesce's snapshot on the volume of each node. */
    private final Map<String, String> snapshots = new TreeMap<>();

    ScriptedOpenVStorage(Clock clock) {
        super("ovs", clock, "ovs-m1", "ovs-m2", "ovs-m3", "ovs-e1", "ovs-e2", "ovs-b1");
        List.of("db01", "web01").forEach(this::startWorkload);
        on(".*section services .*", (node, line) -> prints(facts(node)));
        on(".*section mount .*", (node, line) -> prints(new Framed().part("mount", "/mnt/vpool1 is a mountpoint")));
        on(".*\nclusters\n.*", (node, line) -> prints(arakoonConfiguration()));
        on(".*section member .*", (node, line) -> prints(arakoonMembers(node)));
        on(".*rabbitmqctl cluster_status.*", (node, line) -> brokers(node));
        on(".*section list v list .*", (node, line) -> prints(guests(node)));
        for (String guest : GUESTS.keySet()) {
            on(".*domain='?%s\\b.*v shutdown .*".formatted(guest), (node, line) -> askToStop(node, guest));
            on(".*domain='?%s\\b.*v destroy .*".formatted(guest), (node, line) -> destroy(guest));
        }
        for (String phase : List.of("list", "leftovers", "begin", "poll", "end")) {
            on(".* python2.7 - %s .*".formatted(phase), (node, line) -> volumes(node, phase, line));
        }
    }

    /** The nodes whose volume has a snapshot of Quiesce. */
    synchronized Set<String> snapshotsLeft() {
        return Set.copyOf(snapshots.keySet());
    }

    // Nodes

    private Framed facts(String node) {
        String services = units(node).map(unit -> unit + "|start/running|100").collect(Collectors.joining("\n"));
        String type = MASTERS.contains(node) ? "MASTER" : "EXTRA";
        return new Framed()
                .part(
                        "clock",
                        timeOn(node).getEpochSecond()
                                + ".%09d".formatted(timeOn(node).getNano()))
                .part("id", machineId(node))
                .part("os-id", machineId(node))
                .part("hostname", node)
                .part("init", "init")
                .part(
                        "files",
                        STORAGE_NODES.contains(node) ? 0 : 1,
                        "{\"core\": {\"nodetype\": \"%s\"}}".formatted(type))
                .part("store", 1, "No such file or directory")
                .part("services", services)
                .part("root", "/dev/sda1 41153760 6201344 34952416 16% /")
                .part("up", "86400.00 336960.00")
                .part("daemon memcached", " * memcached is running")
                .part("daemon nginx", " * nginx is running")
                .part(
                        "daemon rabbitmq",
                        "Status of node 'rabbit@%s' ...\n[{pid,100},\n {running_applications,[{rabbit,\"RabbitMQ\",\"3.2.4\"}]}]"
                                .formatted(node))
                .part("disks", 2, "No such file or directory");
    }

    private static Stream<String> units(String node) {
        if (!STORAGE_NODES.contains(node)) {
            return Stream.of("alba-asdmanager");
        }
        Stream<String> arakoon = MASTERS.contains(node) ? ARAKOON_CLUSTERS.stream() : Stream.empty();
        return Stream.concat(
                Stream.of("ovs-watcher-framework", "ovs-workers", "ovs-volumedriver_vpool1", "ovs-dtl_vpool1"),
                arakoon.map("ovs-arakoon-"::concat));
    }

    private static Framed arakoonConfiguration() {
        String members = MASTERS.stream().map(ScriptedCluster::machineId).collect(Collectors.joining(","));
        Framed sections = new Framed();
        ARAKOON_CLUSTERS.forEach(name -> sections.part("cluster " + name, name + "\n[global]\ncluster = " + members));
        return sections;
    }

    private Framed arakoonMembers(String node) {
        String leader = MASTERS.stream().filter(this::isUp).findFirst().orElseThrow();
        String state = node.equals(leader) ? "Stable_master" : "Slave_steady_state";
        Framed members = new Framed().part("member ovsdb", state).part("member voldrv", state);
        return has(node, Fault.ARAKOON_DOWN) ? members.part("member voldrv", 2, "Connection refused") : members;
    }

    private CommandResult brokers(String node) {
        return prints(
                "Cluster status of node 'rabbit@%s' ...".formatted(node),
                "[{nodes,[{disc,%s}]},".formatted(brokerNames(MASTERS.stream())),
                " {running_nodes,%s},".formatted(brokerNames(MASTERS.stream().filter(this::isUp))),
                " {partitions,[]}]",
                "...done.");
    }

    private static String brokerNames(Stream<String> nodes) {
        return nodes.map("'rabbit@%s'"::formatted).collect(Collectors.joining(",", "[", "]"));
    }

    // Guests

    private Framed guests(String node) {
        Framed sections = new Framed().part("nfs", "");
        if (has(node, Fault.LIBVIRT_DOWN)) {
            return sections.part("list", 1, "error: failed to connect to the hypervisor");
        }
        sections.part("list", "");
        GUESTS.forEach((guest, home) -> {
            if (home.equals(node)) {
                String state = runs(guest) ? "running" : "shut off";
                sections.part("list", guest)
                        .part("domain", "%s\nName: %s\nState: %s\nAutostart: disable".formatted(guest, guest, state));
            }
        });
        return sections;
    }

    private CommandResult askToStop(String node, String guest) {
        if (has(node, Fault.LIBVIRT_DOWN)) {
            return prints("unknown error: failed to connect to the hypervisor");
        }
        if (!runs(guest)) {
            return prints("off");
        }
        if (!has(node, Fault.DEAF_GUESTS)) {
            stopWorkload(guest);
        }
        changed("vm-shutdown", guest);
        return prints("asked");
    }

    private CommandResult destroy(String guest) {
        if (!runs(guest)) {
            return prints("off");
        }
        stopWorkload(guest);
        changed("vm-destroy", guest);
        return prints("destroyed");
    }

    // Volumes, as volumes.py reports them

    private CommandResult volumes(String node, String phase, String line) {
        JsonNode request = Json.readTree("a request", line.substring(line.indexOf('{'), line.lastIndexOf('}') + 1));
        List<String> lines = new ArrayList<>(List.of(Json.write(Map.of("vpool", "vpool1", "pool", "read"))));
        for (String owner : STORAGE_NODES) {
            Map<String, Object> volume = new HashMap<>(Map.of("vpool", "vpool1", "volume", owner));
            if (!isUp(owner) || has(owner, Fault.UNREACHABLE)) {
                volume.put("state", "owner-down");
            } else {
                volume.put("owner", "vpool1" + machineId(owner));
                volume.putAll(owner.equals(node) ? ownVolume(node, phase, request) : Map.of("state", "not-local"));
            }
            if (!request.path("except").toString().contains('"' + owner + '"')) {
                lines.add(Json.write(volume));
            }
        }
        lines.add(Json.write(Map.of("end", lines.size())));
        return prints(lines.toArray(String[]::new));
    }

    private Map<String, Object> ownVolume(String node, String phase, JsonNode request) {
        List<String> ours = Stream.ofNullable(snapshots.get(node)).toList();
        boolean halted = has(node, Fault.HALTED_VOLUME);
        boolean busy = has(node, Fault.FOREIGN_SNAPSHOT) || (!ours.isEmpty() && has(node, Fault.FROZEN_FLUSH));
        return switch (phase) {
            case "list" ->
                Map.of("state", halted ? "halted" : "present", "dtl", "OK_SYNC", "size", 1 << 30, "snapshots", ours);
            case "leftovers" -> Map.of("state", busy ? "pending" : "present", "snapshots", ours);
            case "end" -> deleteSnapshot(node);
            default ->
                halted
                        ? Map.of("state", "halted")
                        : flush(node, phase, request.path("snapshot").asText());
        };
    }

    private Map<String, Object> flush(String node, String phase, String snapshot) {
        if (!snapshots.containsKey(node)) {
            if (has(node, Fault.FOREIGN_SNAPSHOT)) {
                return Map.of("state", "retry");
            }
            snapshots.put(node, snapshot);
            changed("snapshot", node);
            return Map.of("state", "begun");
        }
        if (phase.equals("begin")) {
            return Map.of("state", "begun");
        }
        return has(node, Fault.FROZEN_FLUSH)
                ? Map.of("state", "pending", "bytes", 1 << 20)
                : Map.of("state", "flushed");
    }

    private Map<String, Object> deleteSnapshot(String node) {
        snapshots.remove(node);
        return Map.of("state", "cleaned");
    }
}
