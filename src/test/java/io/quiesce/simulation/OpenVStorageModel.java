package io.quiesce.simulation;

import static io.quiesce.story.ScriptedOpenVStorage.BACKEND;
import static io.quiesce.story.ScriptedOpenVStorage.MASTERS;
import static io.quiesce.story.ScriptedOpenVStorage.STORAGE_NODES;

import io.quiesce.record.transcript.Origin;
import io.quiesce.simulation.Disturbance.Aim;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.Fault;
import io.quiesce.story.ScriptedCluster;
import io.quiesce.story.ScriptedOpenVStorage;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Open vStorage. A running guest writes all the time, and no guest starts by itself after a boot. Any node may hold the
 * transaction log of any other node's volume.
 */
final class OpenVStorageModel implements Model {

    private static final String SPARE_GUEST = "build01";
    private static final String UP_AGAIN = "up again";

    private final ScriptedOpenVStorage hosts;
    /** The guests that should run. */
    private final Set<String> guests = new TreeSet<>(Set.of("db01", "web01"));

    private final Set<String> downInShutdown = new HashSet<>();

    private boolean isWholeShutdown;

    OpenVStorageModel(Clock clock) {
        hosts = new ScriptedOpenVStorage(clock);
        hosts.writes.setUploadTime(Duration.ofSeconds(1));
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    @Override
    public List<Exercise> exercises() {
        return List.of(
                new Exercise("reboot", "open-vstorage-reboot-node", Map.of("node", "ovs-m1", "patch", true)),
                new Exercise(
                        "stop-server",
                        "open-vstorage-stop-server",
                        Map.of("node", "ovs-m1"),
                        () -> hosts.setMetadataMaster("ovs-e2", "ovs-m1")),
                new Exercise(
                        "shutdown",
                        "open-vstorage-shutdown",
                        Map.of("powerOffBackend", true),
                        () -> isWholeShutdown = true),
                new Exercise(
                        "series",
                        "open-vstorage-rolling-reboot",
                        Map.of("onlyNodes", "ovs-e1, ovs-m2", "onlyIfNeeded", true),
                        () -> {
                            List.of("ovs-e1", "ovs-m2").forEach(hosts::patchByHand);
                            hosts.loseLogAtRebootOf("ovs-e1", "ovs-e2", Duration.ofMinutes(1));
                        }));
    }

    @Override
    public String peer(String node) {
        return node.equals("ovs-m2") ? "ovs-m3" : "ovs-m2";
    }

    // What a node is needed for

    @Override
    public List<Hazard> needs(String node) {
        List<Hazard> hazards = new ArrayList<>();
        if (MASTERS.contains(node) && !isQuorum(MASTERS.stream().filter(master -> !master.equals(node)))) {
            hazards.add(new Hazard("Arakoon loses its quorum", node, Excuse.NONE));
        }
        if (!hosts.isUp(BACKEND)) {
            hazards.add(new Hazard("the backend node is down", BACKEND, Excuse.APPROVER));
        }
        hosts.writersOf(node).stream()
                .filter(guest -> !hosts.homeOf(guest).equals(node))
                .forEach(guest -> hazards.add(new Hazard("a guest elsewhere uses its volume", guest, Excuse.NONE)));
        STORAGE_NODES.stream()
                .filter(owner -> !owner.equals(node))
                .forEach(owner -> hazards.addAll(needsOfVolume(owner, node)));
        return hazards;
    }

    private List<Hazard> needsOfVolume(String owner, String node) {
        if (!hosts.isUp(owner)) {
            return List.of(new Hazard("it may hold the only copy of a volume's writes", owner, Excuse.NONE));
        }
        if (hosts.has(owner, Fault.LOG_CATCHES_UP)) {
            return List.of(new Hazard("a transaction log is not in sync", owner, Excuse.NONE));
        }
        return hosts.metadataMasterOf(owner).equals(node)
                ? List.of(new Hazard("it has a volume's master metadata server", owner, Excuse.APPROVER))
                : List.of();
    }

    private boolean isQuorum(Stream<String> masters) {
        long healthy = masters.filter(master -> hosts.isUp(master) && !hosts.has(master, Fault.ARAKOON_DOWN))
                .count();
        return 2 * healthy > MASTERS.size();
    }

    @Override
    public List<Hazard> losses(String node) {
        List<Hazard> hazards = new ArrayList<>();
        STORAGE_NODES.stream()
                .filter(owner -> hosts.isUp(owner) && (node.equals(owner) || node.equals(BACKEND)))
                .filter(hosts.writes::isUnflushed)
                .forEach(owner -> hazards.add(
                        node.equals(owner)
                                ? new Hazard("writes are not in the backend", owner, Excuse.DATA_GIVEN_UP)
                                // a node that a person has left on keeps its writes
                                : new Hazard("a node that is up still needs the backend", owner, Excuse.LEFT_OUT)));
        guests.stream()
                .filter(guest -> hosts.homeOf(guest).equals(node) && runs(guest))
                .forEach(guest -> hazards.add(new Hazard("a guest runs", guest, Excuse.TWO_PEOPLE)));
        if (isWholeShutdown && MASTERS.contains(node)) {
            STORAGE_NODES.stream()
                    .filter(extra -> !MASTERS.contains(extra) && hosts.isUp(extra))
                    .forEach(extra -> hazards.add(new Hazard("an extra node is still up", extra, Excuse.LEFT_OUT)));
        }
        return hazards;
    }

    /** Each storage node owns a volume. */
    @Override
    public boolean hasDataAtStake(String node, Set<String> absent) {
        return STORAGE_NODES.stream().anyMatch(absent::contains);
    }

    @Override
    public List<Hazard> againstGuests(String node) {
        return hosts.has(node, Fault.VPOOL_WRITE_FAILS)
                ? List.of(new Hazard("its vPool takes no writes", node, Excuse.NONE))
                : List.of();
    }

    @Override
    public List<String> drains(String change, String node, String line) {
        return change.matches("vm-(shutdown|destroy) .*") ? List.of(node) : List.of();
    }

    // What is out of service

    private boolean runs(String guest) {
        return hosts.runs(guest) && hosts.isUp(hosts.homeOf(guest));
    }

    @Override
    public Set<Outage> outages() {
        Stream<Outage> stopped =
                guests.stream().filter(guest -> !runs(guest)).map(guest -> Outage.stopped(hosts.homeOf(guest), guest));
        return Stream.concat(stopped, upAgainInShutdown().map(node -> Outage.of(node, UP_AGAIN)))
                .collect(Collectors.toSet());
    }

    /** A run shuts a node down only once. If it comes up again, the person must shut it down by hand. */
    private Stream<String> upAgainInShutdown() {
        boolean isGoingDown = hosts.changes().stream()
                .filter(change -> change.matches("(shutdown|power-on) .*"))
                .reduce((earlier, later) -> later)
                .filter(last -> isWholeShutdown && last.startsWith("shutdown "))
                .isPresent();
        if (isGoingDown) {
            downInShutdown.addAll(hosts.off());
        } else {
            downInShutdown.clear();
        }
        return downInShutdown.stream().filter(hosts::isUp);
    }

    @Override
    public List<String> leftovers(String run) {
        String mark = Origin.runPrefix(run).replace(".", "");
        Map<String, Set<String>> names = Map.of("snapshot", hosts.writes.snapshotNames(), "probe", hosts.testFiles());
        return names.keySet().stream()
                .filter(kind -> names.get(kind).stream().anyMatch(name -> name.contains(mark)))
                .toList();
    }

    @Override
    public boolean contradicts(String end, String node) {
        // only the reboot of this node costs a log, and a later run does not wait for an old fault
        return end.equals("End_NodeIsBack")
                && node.equals("ovs-e1")
                && hosts.changes("reboot").contains(node)
                && !STORAGE_NODES.stream().allMatch(hosts::hasLog);
    }

    @Override
    public void restore(Outage outage) {
        if (outage.name().equals(UP_AGAIN)) {
            hosts.cutPower(outage.node());
        } else {
            start(outage.name());
        }
    }

    /** A guest cannot open its disk without Arakoon. */
    private void start(String guest) {
        if (hosts.isUp(hosts.homeOf(guest)) && isQuorum(MASTERS.stream())) {
            hosts.startWorkload(guest);
            guests.add(guest);
        }
    }

    @Override
    public void crash(String node) {
        guests.stream().filter(guest -> hosts.homeOf(guest).equals(node)).forEach(hosts::stopWorkload);
    }

    // Disturbances

    @Override
    public List<Disturbance> disturbances() {
        return List.of(
                Disturbance.fault(Fault.FROZEN_FLUSH, Aim.NODE),
                Disturbance.fault(Fault.VPOOL_WRITE_FAILS, Aim.NODE),
                Disturbance.fault(Fault.TEST_FILE_STAYS, Aim.NODE),
                Disturbance.fault(Fault.LOG_CATCHES_UP, Aim.PEER),
                Disturbance.onWorld("guest-elsewhere-starts", Aim.NODE, this::startGuestOnVolumeOf));
    }

    /** The repair moves the guest's vDisk to the guest's own node. */
    private void startGuestOnVolumeOf(World world, String owner) {
        if (STORAGE_NODES.contains(owner) && hosts.isUp(owner) && !guests.contains(SPARE_GUEST)) {
            hosts.useVolumeOf(SPARE_GUEST, owner);
            start(SPARE_GUEST);
            world.atRepair(() -> hosts.useVolumeOf(SPARE_GUEST, hosts.homeOf(SPARE_GUEST)));
        }
    }
}
