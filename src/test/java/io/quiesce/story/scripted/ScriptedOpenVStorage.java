package io.quiesce.story.scripted;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.core.basics.Json;
import io.quiesce.core.command.CommandResult;
import io.quiesce.stacks.vxvm.probes.Framed;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Open vStorage with three masters, two extra nodes and a backend node. Each master and extra node owns one volume of
 * vpool1, which is named after the node. The guests db01 and web01 run, and build01 is off.
 */
public final class ScriptedOpenVStorage extends ScriptedCluster {

    public static final List<String> MASTERS = List.of("ovs-m1", "ovs-m2", "ovs-m3");
    public static final List<String> STORAGE_NODES = List.of("ovs-e1", "ovs-e2", "ovs-m1", "ovs-m2", "ovs-m3");

    public static final String BACKEND = "ovs-b1";

    private static final String MOUNTED = "/mnt/vpool1 is a mountpoint";
    private static final Pattern TEST_FILE = Pattern.compile("/mnt/vpool1/quiesce-[\\w.-]+\\.raw");
    private static final List<String> ARAKOON_CLUSTERS = List.of("ovsdb", "voldrv");
    private static final List<String> STORAGE_UNITS = List.of(
            "ovs-watcher-framework",
            "ovs-workers",
            "ovs-watcher-volumedriver",
            "ovs-volumedriver_vpool1",
            "ovs-dtl_vpool1",
            "ovs-albaproxy_vpool1");
    private static final List<String> MASTER_UNITS = List.of(
            "ovs-arakoon-ovsdb",
            "ovs-arakoon-voldrv",
            "ovs-scheduled-tasks",
            "ovs-webapp-api",
            "ovs-volumerouter-consumer",
            "ovs-snmp");

    public final ScriptedServices services;
    public final ScriptedWrites writes = new ScriptedWrites(this);

    private final List<String> masters = new ArrayList<>(MASTERS);
    private final List<String> volumeOwners = new ArrayList<>(STORAGE_NODES);
    private final Map<String, String> homesOfGuests =
            new TreeMap<>(Map.of("db01", "ovs-m1", "web01", "ovs-e1", "build01", "ovs-m3"));

    /** The node whose volume each guest uses. */
    private final Map<String, String> volumesOfGuests = new HashMap<>(homesOfGuests);

    /** A guest is known here by its first name. Only a copy has another name or UUID in libvirt. */
    private final Map<String, Definition> definitions = new HashMap<>();

    private final Map<String, String> metadataMasters = new HashMap<>();
    private final Map<String, String> failedOver = new HashMap<>();
    private final Set<String> withoutLog = new HashSet<>();
    private final Set<String> keepingSnapshots = new HashSet<>();
    private final Set<String> holdersOfDisks = new HashSet<>();

    private final Map<String, Map<String, String>> rewrites = new HashMap<>();
    private final Set<String> testFiles = new HashSet<>();
    private final Map<String, Runnable> afterReboot = new HashMap<>();
    private final Map<String, Instant> logsRestoredAt = new HashMap<>();
    private final Map<String, String> backingFiles = new HashMap<>();
    private final Map<String, String> edgeClients = new HashMap<>();
    private final Set<String> withAutostart = new HashSet<>();
    private final Set<String> ofOpenStack = new HashSet<>();

    /** What libvirt knows of a guest. */
    public record Definition(String name, String uuid, String disk) {

        public static Definition of(String name) {
            return new Definition(name, uuidOf(name), "/mnt/vpool1/%s.raw".formatted(name));
        }

        /** The same guest as {@code virt-install --import} would define it. */
        public Definition anew(String newName) {
            return new Definition(newName, uuidOf(uuid + newName), disk);
        }

        public Definition withDisk(String source) {
            return new Definition(name, uuid, source);
        }

        private static String uuidOf(String seed) {
            return UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)).toString();
        }
    }

    public ScriptedOpenVStorage(Clock clock) {
        super("ovs", clock, "ovs-m1", "ovs-m2", "ovs-m3", "ovs-e1", "ovs-e2", "ovs-b1");
        List.of("db01", "web01").forEach(this::startWorkload);
        services = new ScriptedServices(this, masters);
        on(".*section services .*", (node, line) -> printed(node, facts(node)));
        on(".*section mount .*", (node, line) -> prints(vpool(node)));
        on(".*section remove .*", (node, line) -> prints(removeTestFile(node, line, vpool(node))));
        on(".*\nstep truncate .*", this::probeVPool);
        on(".*section packages .*", (node, line) -> prints(versions()));
        on(".*section log .*", (node, line) -> prints(emptyLogs(line)));
        on(".*\nclusters\n.*", (node, line) -> printed(node, arakoonConfiguration()));
        on(".*section member .*", (node, line) -> printed(node, arakoonMembers(node)));
        on(".*section list v list .*", (node, line) -> printed(node, guests(node)));
        homesOfGuests.keySet().forEach(guest -> definitions.put(guest, Definition.of(guest)));
        onGuest("v shutdown", this::askToStop);
        onGuest("v destroy", (node, guest) -> destroy(guest));
        onGuest("system start", this::start);
        for (String phase : List.of("list", "leftovers", "begin", "poll", "end")) {
            on(".* python2.7 - %s .*".formatted(phase), (node, line) -> volumes(node, phase, line));
        }
        on(".* python2.7 - restart .*", (node, line) -> restartVolumes());
    }

    /** Replaces each match in the output of the node's probes. The replacement {@code $0} ends that. */
    public synchronized void rewriteOutput(String node, String regex, String replacement) {
        rewrites.computeIfAbsent(node, any -> new HashMap<>()).put(regex, replacement);
    }

    private CommandResult printed(String node, Framed sections) {
        return printed(node, sections.text());
    }

    private synchronized CommandResult printed(String node, String output) {
        String text = output;
        for (Map.Entry<String, String> rewrite :
                rewrites.getOrDefault(node, Map.of()).entrySet()) {
            text = text.replaceAll(rewrite.getKey(), rewrite.getValue());
        }
        return prints(text.lines().toArray(String[]::new));
    }

    /** Removes all guests and volumes, and makes the extra nodes masters. */
    public synchronized void leaveOnlyEmptyMasters() {
        homesOfGuests.clear();
        volumeOwners.clear();
        setMasters(5);
    }

    /** Makes extra nodes masters, ovs-e2 first, until there are this many. */
    public synchronized void setMasters(int count) {
        masters.addAll(List.of("ovs-e1", "ovs-e2").subList(5 - count, 2));
    }

    public synchronized List<String> masters() {
        return List.copyOf(masters);
    }

    public synchronized List<String> volumeOwners() {
        return List.copyOf(volumeOwners);
    }

    /** Starts a guest that has not written anything yet. */
    public synchronized void startIdle(String guest) {
        super.startWorkload(guest);
    }

    public synchronized void setHasVolume(String node, boolean hasVolume) {
        volumeOwners.remove(node);
        if (hasVolume) {
            volumeOwners.add(node);
        }
    }

    /** Sets the source that libvirt lists for the guest's disk. Each guest also has install.iso of the same folder. */
    public synchronized void setDisk(String guest, String source) {
        definitions.put(guest, definitionOf(guest).withDisk(source));
    }

    /** Makes the guest's disk an overlay on this file. */
    public synchronized void setBackingFile(String guest, String file) {
        backingFiles.put(guest, file);
    }

    /** libvirt starts the guest whenever its node boots. */
    public synchronized void enableAutostart(String guest) {
        withAutostart.add(guest);
    }

    public synchronized void handToOpenStack(String guest) {
        ofOpenStack.add(guest);
    }

    /** A program at this address opens the node's volume over the Edge protocol, and writes to it. */
    public synchronized void connectClient(String node, String address) {
        edgeClients.put(node, address);
        writes.write(node);
    }

    public synchronized void disconnectClient(String node) {
        edgeClients.remove(node);
    }

    public synchronized Definition definitionOf(String guest) {
        return definitions.get(guest);
    }

    /** Defines a guest that is off and writes to its node's volume. Returns {@code name@node}, by which it is known here. */
    public synchronized String define(String node, Definition definition) {
        String guest = definition.name() + "@" + node;
        definitions.put(guest, definition);
        homesOfGuests.put(guest, node);
        volumesOfGuests.put(guest, node);
        return guest;
    }

    public synchronized void undefine(String guest) {
        homesOfGuests.remove(guest);
    }

    /** The guests that are defined on any node. */
    public synchronized List<String> guests() {
        return List.copyOf(homesOfGuests.keySet());
    }

    public synchronized Optional<String> findGuest(String node, String name) {
        return guests().stream()
                .filter(guest ->
                        homeOf(guest).equals(node) && definitionOf(guest).name().equals(name))
                .findFirst();
    }

    /** Puts the guest's disk on the volume of this node. */
    public synchronized void useVolumeOf(String guest, String owner) {
        volumesOfGuests.put(guest, owner);
        if (runs(guest)) {
            writes.write(owner);
        }
    }

    /** Moves the master metadata server of the owner's volume. The owner keeps a slave. */
    public synchronized void setMetadataMaster(String owner, String master) {
        metadataMasters.put(owner, master);
    }

    /** The framework removes the transaction log of the node's volume, or restores it. */
    public synchronized void setHasLog(String owner, boolean hasLog) {
        if (hasLog) {
            withoutLog.remove(owner);
        } else {
            withoutLog.add(owner);
        }
    }

    /** The owner's volume loses its log when Quiesce reboots the holder, until the framework's checkup restores it. */
    public synchronized void loseLogAtRebootOf(String holder, String owner, Duration untilCheckup) {
        afterReboot.put(holder, () -> logsRestoredAt.put(owner, timeOn(owner).plus(untilCheckup)));
    }

    /** Lets another node run the volume of this one. It has writes that are not in the backend. */
    public synchronized void failOver(String volume, String owner) {
        failedOver.put(volume, owner);
        writes.write(volume);
    }

    /** Mounts a disk of the backend on the node. */
    public synchronized void addDisk(String node) {
        holdersOfDisks.add(node);
    }

    /** Makes each deletion of a snapshot fail on the node's volume, or lets it work again. */
    public synchronized void setKeepsSnapshots(String owner, boolean keeps) {
        if (keeps) {
            keepingSnapshots.add(owner);
        } else {
            keepingSnapshots.remove(owner);
        }
    }

    /** The nodes whose volume has a snapshot of Quiesce. */
    public synchronized Set<String> snapshotsLeft() {
        return writes.withSnapshot();
    }

    /** The paths of the files that probes of the vPool have left. */
    public synchronized Set<String> testFiles() {
        return Set.copyOf(testFiles);
    }

    public synchronized String homeOf(String guest) {
        return homesOfGuests.get(guest);
    }

    /** The running guests that have their disk on this node's volume. */
    public synchronized List<String> writersOf(String owner) {
        return homesOfGuests.keySet().stream()
                .filter(guest -> runs(guest) && isUp(homeOf(guest)) && owner.equals(volumesOfGuests.get(guest)))
                .sorted()
                .toList();
    }

    public synchronized String metadataMasterOf(String owner) {
        return metadataMasters.getOrDefault(owner, owner);
    }

    public synchronized boolean hasLog(String owner) {
        return !withoutLog.contains(owner) && !timeOn(owner).isBefore(logsRestoredAt.getOrDefault(owner, Instant.MIN));
    }

    /** Whether the snapshots of the node's volume are uploaded. */
    boolean reachesBackend(String owner) {
        return isUp(failedOver.getOrDefault(owner, owner))
                && !has(owner, Fault.FROZEN_FLUSH)
                && (isUp(BACKEND) || holdersOfDisks.stream().anyMatch(this::isUp));
    }

    @Override
    public synchronized void startWorkload(String guest) {
        super.startWorkload(guest);
        writes.write(volumesOfGuests.get(guest));
    }

    @Override
    public void catchUp() {
        services.catchUp();
    }

    @Override
    public void booted(String node) {
        services.booted(node);
        if (afterReboot.containsKey(node) && changes("reboot").contains(node)) {
            afterReboot.remove(node).run();
        }
        homesOfGuests.forEach((guest, home) -> {
            if (home.equals(node) && withAutostart.contains(guest)) {
                startWorkload(guest);
            } else if (home.equals(node)) {
                stopWorkload(guest);
            }
        });
    }

    // Nodes

    private Framed facts(String node) {
        String jobs = units(node)
                .map(unit -> unit + (services.runs(node, unit) ? "|start/running|100" : "|stop/waiting|"))
                .collect(Collectors.joining("\n"));
        String type = masters.contains(node) ? "MASTER" : "EXTRA";
        Framed facts = new Framed()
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
                .part("services", jobs)
                .part("root", "/dev/sda1 41153760 6201344 34952416 16% /")
                .part("up", "86400.00 336960.00")
                .part("daemon memcached", services.status(node, "memcached"))
                .part("daemon nginx", services.status(node, "nginx"));
        return holdersOfDisks.contains(node)
                ? facts.part("disks", "asd1").part("disk", "asd1\n/mnt/alba-asd/asd1 is a mountpoint")
                : facts.part("disks", 2, "No such file or directory");
    }

    private Stream<String> units(String node) {
        if (!STORAGE_NODES.contains(node)) {
            return Stream.of("alba-asdmanager");
        }
        return Stream.concat(STORAGE_UNITS.stream(), masters.contains(node) ? MASTER_UNITS.stream() : Stream.empty());
    }

    private Framed arakoonConfiguration() {
        String members = masters.stream().map(ScriptedCluster::machineId).collect(Collectors.joining(","));
        Framed sections = new Framed();
        ARAKOON_CLUSTERS.forEach(name -> sections.part("cluster " + name, name + "\n[global]\ncluster = " + members));
        return sections;
    }

    private Framed arakoonMembers(String node) {
        String leader = masters.stream().filter(this::isUp).findFirst().orElseThrow();
        String state = node.equals(leader) ? "Stable_master" : "Slave_steady_state";
        Framed members = new Framed().part("member ovsdb", state).part("member voldrv", state);
        return has(node, Fault.ARAKOON_DOWN) ? members.part("member voldrv", 2, "Connection refused") : members;
    }

    private Framed vpool(String node) {
        return has(node, Fault.VPOOL_NOT_MOUNTED)
                ? new Framed().part("mount", 1, "/mnt/vpool1 is not a mountpoint")
                : new Framed().part("mount", MOUNTED);
    }

    private CommandResult probeVPool(String node, String line) {
        changed("vpool-probe", node);
        Framed sections = vpool(node).part("still", MOUNTED);
        List.of("truncate", "touch", "write").forEach(step -> sections.part(step, ""));
        if (has(node, Fault.VPOOL_WRITE_FAILS)) {
            sections.part("write", 1, "dd: fsync failed: Input/output error");
        }
        testFiles.add(testFile(line));
        return prints(removeTestFile(node, line, sections));
    }

    private Framed removeTestFile(String node, String line, Framed sections) {
        String file = testFile(line);
        if (has(node, Fault.TEST_FILE_STAYS) && testFiles.contains(file)) {
            return sections.part("remove", 1, "rm: cannot remove '%s': Input/output error".formatted(file))
                    .part("left", file);
        }
        testFiles.remove(file);
        return sections.part("remove", "").part("left", "");
    }

    private static String testFile(String line) {
        return TEST_FILE.matcher(line).results().findFirst().orElseThrow().group();
    }

    private static Framed versions() {
        return new Framed()
                .part("kernel", "3.13.0-79-generic")
                .part("system", "PRETTY_NAME=\"Ubuntu 14.04.4 LTS\"")
                .part("packages", "openvstorage-core 2.6.0-eugene.30");
    }

    private static Framed emptyLogs(String line) {
        Framed sections = new Framed();
        for (int log = 1; log < line.split("section log ", -1).length; log++) {
            sections.part("log " + log, "");
        }
        return sections;
    }

    // Guests

    private void onGuest(String verb, BiFunction<String, String, CommandResult> answer) {
        on(".*\ndomain=.*%s .*".formatted(verb), (node, line) -> {
            String name = line.replaceFirst("(?s).*\ndomain='?([^'\n]+).*", "$1");
            return findGuest(node, name)
                    .map(guest -> answer.apply(node, guest))
                    .orElseGet(() -> prints("unknown error: failed to get domain '%s'".formatted(name)));
        });
    }

    private Framed guests(String node) {
        Framed sections = new Framed().part("nfs", "");
        if (has(node, Fault.LIBVIRT_DOWN)) {
            return sections.part("list", 1, "error: failed to connect to the hypervisor");
        }
        sections.part("list", "");
        homesOfGuests.forEach((guest, home) -> {
            if (home.equals(node)) {
                String state = runs(guest) ? "running" : "shut off";
                Definition defined = definitionOf(guest);
                sections.part("list", defined.name())
                        .part(
                                "domain " + guest,
                                "%1$s\nName: %1$s\nUUID: %2$s\nState: %3$s\nPersistent: yes\nAutostart: %4$s"
                                        .formatted(
                                                defined.name(),
                                                defined.uuid(),
                                                state,
                                                withAutostart.contains(guest) ? "enable" : "disable"))
                        .part("disks " + guest, disks(guest));
            }
        });
        return sections;
    }

    private String disks(String guest) {
        Definition defined = definitionOf(guest);
        List<String> lines = new ArrayList<>(List.of(defined.name()));
        if (ofOpenStack.contains(guest)) {
            lines.add("<nova:instance>");
        }
        String source = defined.disk().startsWith("/") ? "file" : "protocol='openvstorage' name";
        lines.addAll(List.of("<disk device='disk'>", "<source %s='%s'>".formatted(source, defined.disk())));
        if (backingFiles.containsKey(guest) && runs(guest)) {
            lines.addAll(List.of("<backingStore>", "<source file='%s'>".formatted(backingFiles.get(guest))));
        }
        lines.add("<disk device='cdrom'>");
        lines.add("<source %s='%s'>".formatted(source, defined.disk().replaceFirst("[^/]*$", "install.iso")));
        lines.addAll(List.of("<readonly>", "</domain>"));
        return String.join("\n", lines);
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

    private CommandResult start(String node, String guest) {
        if (has(node, Fault.VPOOL_NOT_MOUNTED)) {
            return prints(
                    "tried 1",
                    "shut off",
                    "error: Failed to start domain " + guest,
                    "error: Failed to open file '/mnt/vpool1/%s.raw': No such file or directory".formatted(guest));
        }
        if (!has(node, Fault.DYING_GUESTS)) {
            startWorkload(guest);
        }
        changed("vm-start", guest);
        return prints("tried 0", "running", "Domain %s started".formatted(guest));
    }

    // Volumes, as volumes.py reports them

    private CommandResult volumes(String node, String phase, String line) {
        if (has(node, Fault.VPOOL_NOT_LISTED)) {
            return prints(
                    Json.write(Map.of(
                            "vpool",
                            "vpool1",
                            "pool",
                            "volumedriver-down",
                            "exc",
                            "Silence",
                            "msg",
                            "no answer within 30.0 s")),
                    Json.write(Map.of("end", 1)));
        }
        JsonNode request = Json.readTree("a request", line.substring(line.indexOf('{'), line.lastIndexOf('}') + 1));
        List<List<String>> clients = phase.equals("list") && edgeClients.containsKey(node)
                ? List.of(List.of(edgeClients.get(node), node))
                : List.of();
        List<String> lines =
                new ArrayList<>(List.of(Json.write(Map.of("vpool", "vpool1", "pool", "read", "clients", clients))));
        for (String id : volumeOwners) {
            String owner = failedOver.getOrDefault(id, id);
            Map<String, Object> volume = new HashMap<>(Map.of("vpool", "vpool1", "volume", id));
            if (!isUp(owner) || has(owner, Fault.UNREACHABLE)) {
                volume.put("state", "owner-down");
            } else if (has(owner, Fault.STOPPED_VOLUME)) {
                volume.put("state", "unreachable");
            } else {
                volume.put("owner", "vpool1" + machineId(owner));
                volume.putAll(owner.equals(node) ? ownVolume(id, phase, request) : Map.of("state", "not-local"));
            }
            if (!request.path("except").toString().contains('"' + id + '"')) {
                lines.add(Json.write(volume));
            }
        }
        if (phase.equals("list")) {
            lines.add(Json.write(Map.of("addresses", List.of(address(node)))));
            homesOfGuests.forEach((guest, home) -> {
                if (home.equals(node)) {
                    lines.add(Json.write(Map.of(
                            "vpool",
                            "vpool1",
                            "disk",
                            definitionOf(guest).name() + ".raw",
                            "machine",
                            definitionOf(guest).name(),
                            "id",
                            volumesOfGuests.get(guest))));
                }
            });
        }
        lines.add(Json.write(Map.of("end", lines.size())));
        return printed(node, String.join("\n", lines));
    }

    private String address(String node) {
        return "192.0.2." + (1 + nodes().indexOf(node));
    }

    private CommandResult restartVolumes() {
        List<String> lines = new ArrayList<>(List.of(Json.write(Map.of("vpool", "vpool1", "pool", "read"))));
        for (String owner : volumeOwners) {
            if (has(owner, Fault.STOPPED_VOLUME)) {
                fix(owner, Fault.STOPPED_VOLUME);
                changed("volume-restart", owner);
                lines.add(Json.write(Map.of("vpool", "vpool1", "volume", owner, "state", "present")));
            }
        }
        lines.add(Json.write(Map.of("end", lines.size())));
        return prints(lines.toArray(String[]::new));
    }

    private Map<String, Object> ownVolume(String node, String phase, JsonNode request) {
        List<String> ours = writes.snapshots(node, request.path("prefix").asText());
        String snapshot = request.path("snapshot").asText();
        boolean halted = has(node, Fault.HALTED_VOLUME);
        boolean busy = has(node, Fault.FOREIGN_SNAPSHOT) || (!ours.isEmpty() && writes.isUploading(node));
        String log = has(node, Fault.LOG_CATCHES_UP) ? "CATCHUP" : hasLog(node) ? "OK_SYNC" : "OK_STANDALONE";
        List<String> mds = Stream.of(metadataMasterOf(node), node)
                .distinct()
                .map(this::address)
                .toList();
        return switch (phase) {
            case "list" ->
                Map.of(
                        "state",
                        halted ? "halted" : "present",
                        "dtl",
                        log,
                        "mds",
                        mds,
                        "size",
                        1 << 30,
                        "snapshots",
                        ours);
            case "leftovers" -> Map.of("state", busy ? "pending" : "present", "snapshots", ours);
            case "end" -> deleteSnapshot(node, snapshot);
            default -> halted ? Map.of("state", "halted") : flush(node, phase, snapshot);
        };
    }

    private Map<String, Object> flush(String node, String phase, String snapshot) {
        if (!writes.snapshots(node, snapshot).contains(snapshot)) {
            if (has(node, Fault.FOREIGN_SNAPSHOT)) {
                return Map.of("state", "retry");
            }
            writes.snapshot(node, snapshot, !writersOf(node).isEmpty());
            changed("snapshot", node);
            return Map.of("state", "begun");
        }
        if (phase.equals("begin")) {
            return Map.of("state", "begun");
        }
        return writes.isUploading(node) ? Map.of("state", "pending", "bytes", 1 << 20) : Map.of("state", "flushed");
    }

    private Map<String, Object> deleteSnapshot(String node, String snapshot) {
        if (keepingSnapshots.contains(node)) {
            return Map.of("state", "left");
        }
        writes.delete(node, snapshot);
        return Map.of("state", "cleaned");
    }
}
