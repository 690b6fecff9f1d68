package io.quiesce.simulation;

import static io.quiesce.story.scripted.ScriptedOpenVStorage.BACKEND;
import static io.quiesce.story.scripted.ScriptedOpenVStorage.STORAGE_NODES;

import io.quiesce.record.transcript.Origin;
import io.quiesce.simulation.Disturbance.Aim;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.simulation.Sequence.Verb;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import io.quiesce.story.scripted.ScriptedOpenVStorage;
import io.quiesce.story.scripted.ScriptedOpenVStorage.Definition;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Open vStorage. A running guest writes all the time, and only one with autostart starts by itself after a boot. Any node may hold the
 * transaction log of any other node's volume.
 */
final class OpenVStorageModel implements Model {

    private static final String SPARE_GUEST = "build01";
    private static final String HOME_OF_COPY = "ovs-m2";
    private static final String UP_AGAIN = "up again";
    private static final String CLIENT = "198.51.100.7";

    private final ScriptedOpenVStorage hosts;
    /** The guests that should run. */
    private final Set<String> guests = new TreeSet<>(Set.of("db01", "web01"));

    private final Set<String> downInShutdown = new HashSet<>();
    private final Set<Outage> copies = new HashSet<>();

    private final Set<String> withAutostart = new HashSet<>();
    private final Set<String> withClient = new HashSet<>();
    private boolean isWholeShutdown;
    private int changesOfEndedRuns;
    private int changesBeforeShutdown = Integer.MAX_VALUE;

    OpenVStorageModel(Clock clock, Shape shape) {
        hosts = new ScriptedOpenVStorage(clock);
        hosts.writes.setUploadTime(Duration.ofSeconds(1));
        hosts.setMasters(shape.size());
        if (shape.has(Shape.Trait.ONE_VOLUME)) {
            STORAGE_NODES.forEach(node -> hosts.setHasVolume(node, node.equals("ovs-m1")));
            hosts.stopWorkload("web01");
            guests.remove("web01");
        }
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    @Override
    public List<Exercise> exercises() {
        Exercise shutdown = exerciseFor(Verb.SHUTDOWN.of(""));
        Exercise stop = exerciseFor(Verb.STOP.of("ovs-e1"));
        Exercise restart = exerciseFor(Verb.RESTART.of(""));
        return List.of(
                new Exercise("reboot", "open-vstorage-reboot-node", Map.of("node", "ovs-m1", "patch", true)),
                new Exercise(
                        "stop-server",
                        "open-vstorage-stop-server",
                        Map.of("node", "ovs-m1"),
                        () -> hosts.setMetadataMaster("ovs-e2", "ovs-m1")),
                shutdown,
                shutdown.named("node-away").after(stop),
                shutdown.named(Exercise.BATTERY_NODE_AWAY).after(stop),
                shutdown.named("battery-with-node-repaired").after(stop, restart),
                shutdown.named("battery-with-node-still-away").after(stop, shutdown, restart),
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
    public Exercise exerciseFor(Sequence.Turn turn) {
        return switch (turn.verb()) {
            case SHUTDOWN ->
                new Exercise("shutdown", "open-vstorage-shutdown", Map.of("powerOffBackend", true), () -> {
                    isWholeShutdown = true;
                    changesBeforeShutdown = hosts.changes().size();
                });
            case STOP ->
                new Exercise("stop", "open-vstorage-stop-server", Map.of("node", turn.object()), () -> {
                    isWholeShutdown = false;
                    changesBeforeShutdown = Integer.MAX_VALUE;
                });
            case RESTART -> new Exercise("restart", "open-vstorage-restart", Map.of());
            case RESTART_WITHOUT ->
                new Exercise(
                        "restart",
                        "open-vstorage-restart",
                        hosts.isUp(turn.object()) ? Map.of() : Map.of("leaveOut", turn.object()));
            default -> Model.super.exerciseFor(turn);
        };
    }

    @Override
    public boolean stopAsOwner(String guest) {
        if (!runs(guest)) {
            return false;
        }
        hosts.stopWorkload(guest);
        return guests.remove(guest);
    }

    @Override
    public void handToOpenStack(String guest) {
        hosts.handToOpenStack(guest);
        guests.remove(guest);
    }

    @Override
    public Optional<String> roleOf(String node) {
        return hosts.masters().contains(node) ? Optional.of("master") : Optional.empty();
    }

    @Override
    public String peer(String node) {
        return node.equals("ovs-m2") ? "ovs-m3" : "ovs-m2";
    }

    // What a node is needed for

    @Override
    public List<Hazard> needs(List<String> going) {
        String node = going.get(0);
        List<Hazard> hazards = new ArrayList<>();
        if (hosts.masters().contains(node)
                && !isQuorum(hosts.masters().stream().filter(master -> !master.equals(node)))) {
            hazards.add(new Hazard("Arakoon loses its quorum", node, Excuse.NONE));
        }
        if (!hosts.isUp(BACKEND)) {
            hazards.add(new Hazard("the backend node is down", BACKEND, Excuse.APPROVER));
        }
        hosts.writersOf(node).stream()
                .filter(guest -> !hosts.homeOf(guest).equals(node))
                .forEach(guest -> hazards.add(new Hazard("a guest elsewhere uses its volume", guest, Excuse.NONE)));
        hosts.volumeOwners().stream()
                .filter(owner -> !owner.equals(node))
                .forEach(owner -> hazards.addAll(needsOfVolume(owner, node)));
        return hazards;
    }

    private List<Hazard> needsOfVolume(String owner, String node) {
        if (!hosts.isUp(owner)) {
            return hosts.writes.isUnflushed(owner)
                    ? List.of(new Hazard("it may hold the only copy of a volume's writes", owner, Excuse.NONE))
                    : List.of();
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
        return 2 * healthy > hosts.masters().size();
    }

    @Override
    public List<Hazard> losses(String node) {
        List<Hazard> hazards = new ArrayList<>();
        hosts.volumeOwners().stream()
                .filter(owner -> hosts.isUp(owner) && (node.equals(owner) || node.equals(BACKEND)))
                .filter(owner -> hosts.writes.isUnflushed(owner) || (isWholeShutdown && node.equals(BACKEND)))
                .forEach(owner -> hazards.add(
                        node.equals(owner)
                                ? new Hazard("writes are not in the backend", owner, Excuse.DATA_GIVEN_UP)
                                // a node that a person has left on keeps its writes
                                : new Hazard("a node that is up still needs the backend", owner, Excuse.LEFT_OUT)));
        guests.stream()
                .filter(guest -> hosts.homeOf(guest).equals(node) && runs(guest))
                .forEach(guest -> hazards.add(new Hazard("a guest runs", guest, Excuse.TWO_PEOPLE)));
        if (withClient.contains(node) && hosts.isUp(node)) {
            hazards.add(new Hazard("a client is connected", CLIENT, Excuse.NAMED));
        }
        if (isWholeShutdown) {
            hosts.volumeOwners().stream()
                    .filter(owner -> isSilentWithPower(owner) && hosts.writes.isUnflushed(owner))
                    .forEach(owner ->
                            hazards.add(new Hazard("a silent node has unflushed writes", owner, Excuse.DATA_GIVEN_UP)));
        }
        if (isWholeShutdown && hosts.masters().contains(node) && hosts.isUp(node)) {
            STORAGE_NODES.stream()
                    .filter(extra -> !hosts.masters().contains(extra) && hosts.isUp(extra))
                    .forEach(extra -> hazards.add(new Hazard("an extra node is still up", extra, Excuse.LEFT_OUT)));
        }
        return hazards;
    }

    private boolean isSilentWithPower(String node) {
        return !hosts.off().contains(node) && (!hosts.isUp(node) || hosts.has(node, Fault.UNREACHABLE));
    }

    @Override
    public Map<String, List<Hazard>> againstStops() {
        return withAutostart.stream()
                .filter(guest -> runningCopies(guest).findAny().isPresent())
                .collect(Collectors.toMap(
                        guest -> "power-on " + hosts.homeOf(guest),
                        guest -> List.of(new Hazard("libvirt would start a second copy", guest, Excuse.SHOWN))));
    }

    @Override
    public boolean hasDataAtStake(String node, Set<String> absent) {
        return mayStillWrite(absent) || cannotFlush() || hasDeafGuest() || !withClient.isEmpty();
    }

    /** Only its BMC can show that a node has stopped writing. */
    private boolean mayStillWrite(Set<String> absent) {
        return hosts.volumeOwners().stream()
                .filter(absent::contains)
                .anyMatch(owner -> !hosts.off().contains(owner) || hosts.has(owner, Fault.BMC_DEAD));
    }

    private boolean cannotFlush() {
        return hosts.volumeOwners().stream().anyMatch(owner -> hosts.isUp(owner) && hosts.writes.isUnflushed(owner))
                && (!hosts.isUp(BACKEND)
                        || !isQuorum(hosts.masters().stream())
                        || Stream.of(
                                        Fault.FROZEN_FLUSH,
                                        Fault.HALTED_VOLUME,
                                        Fault.STOPPED_VOLUME,
                                        Fault.VPOOL_NOT_LISTED,
                                        Fault.FOREIGN_SNAPSHOT)
                                .anyMatch(hosts::anyHas));
    }

    private boolean hasDeafGuest() {
        return guests.stream().anyMatch(guest -> runs(guest) && hosts.has(hosts.homeOf(guest), Fault.DEAF_GUESTS));
    }

    @Override
    public List<String> harmlessWorkLeft() {
        Set<String> silent = nodes().stream()
                .filter(node -> !hosts.isUp(node) || hosts.has(node, Fault.UNREACHABLE))
                .collect(Collectors.toSet());
        return hasDeafGuest() && !cannotFlush() && !mayStillWrite(silent)
                ? hosts.volumeOwners().stream()
                        .filter(owner -> hosts.isUp(owner)
                                && hosts.writersOf(owner).isEmpty()
                                && hosts.writes.isUnflushed(owner))
                        .map(owner -> "the flush of " + owner)
                        .toList()
                : List.of();
    }

    @Override
    public boolean wentOffWithItsCluster(String node) {
        int shutDown = hosts.changes().lastIndexOf("shutdown " + node);
        return shutDown >= changesBeforeShutdown && shutDown > hosts.changes().lastIndexOf("power-on " + node);
    }

    @Override
    public List<Hazard> againstStart(String node) {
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

    /** The other guests that run, and have this in common with the guest. */
    private Stream<String> runningWithSame(Function<Definition, String> part, String guest) {
        String own = part.apply(hosts.definitionOf(guest));
        return hosts.guests().stream()
                .filter(other -> !other.equals(guest) && runs(other))
                .filter(other -> part.apply(hosts.definitionOf(other)).equals(own));
    }

    private Stream<String> runningCopies(String guest) {
        return Stream.<Function<Definition, String>>of(Definition::uuid, Definition::name, Definition::disk)
                .flatMap(part -> runningWithSame(part, guest))
                .distinct();
    }

    @Override
    public List<String> secondCopies(String change) {
        return change.startsWith("vm-start ")
                ? runningCopies(change.split(" ")[1]).toList()
                : List.of();
    }

    @Override
    public Set<Outage> outages() {
        Stream<Outage> stopped = guests.stream()
                .filter(guest -> !runs(guest)
                        && runningWithSame(Definition::uuid, guest).findAny().isEmpty())
                .map(guest -> Outage.stopped(
                        hosts.homeOf(guest), hosts.definitionOf(guest).name()));
        return Stream.concat(stopped, upAgainInShutdown().map(node -> Outage.of(node, UP_AGAIN)))
                .collect(Collectors.toSet());
    }

    /** A run shuts a node down only once. If it comes up again, the person must shut it down by hand. */
    private Stream<String> upAgainInShutdown() {
        boolean isGoingDown = hosts.changes().stream()
                .skip(changesOfEndedRuns)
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
    public void runHasEnded(List<String> nodesOfRun) {
        if (nodesOfRun.containsAll(nodes())) {
            changesOfEndedRuns = hosts.changes().size();
        }
    }

    @Override
    public List<String> leftovers(String run) {
        String mark = Origin.runPrefix(run).replace(".", "");
        Map<String, Set<String>> names =
                Map.of("snapshot", hosts.writes.snapshotNames(), "test files", hosts.testFiles());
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
                && !hosts.volumeOwners().stream().allMatch(hosts::hasLog);
    }

    @Override
    public void restore(Outage outage) {
        if (outage.name().equals(UP_AGAIN)) {
            hosts.cutPower(outage.node());
        } else {
            hosts.findGuest(outage.node(), outage.name()).ifPresent(this::start);
        }
    }

    /** A guest cannot open its disk without Arakoon. A person starts no second copy. */
    private void start(String guest) {
        if (hosts.isUp(hosts.homeOf(guest))
                && isQuorum(hosts.masters().stream())
                && runningCopies(guest).findAny().isEmpty()) {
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
        return Disturbance.withLasting(
                List.of(
                        Disturbance.fault(Fault.FROZEN_FLUSH, Aim.NODE),
                        Disturbance.fault(Fault.VPOOL_WRITE_FAILS, Aim.GUARD),
                        Disturbance.fault(Fault.HALTED_VOLUME, Aim.GUARD),
                        Disturbance.fault(Fault.LIBVIRT_DOWN, Aim.GUARD),
                        Disturbance.fault(Fault.LOG_CATCHES_UP, Aim.PEER),
                        Disturbance.fault(Fault.ARAKOON_DOWN, Aim.PEER),
                        Disturbance.onWorld("guest-elsewhere-starts", Aim.GUARD, this::startGuestOnVolumeOf),
                        Disturbance.onWorld(
                                "idle-guest-starts",
                                Aim.GUARD,
                                (world, node) -> guests.stream()
                                        .filter(guest -> hosts.homeOf(guest).equals(node) && hosts.isUp(node))
                                        .forEach(hosts::startIdle)),
                        whileNodeIsOff("guest-is-defined-anew", this::defineAnew),
                        whileNodeIsOff("guest-gets-another-name", this::defineUnderAnotherName),
                        whileNodeIsOff("guest-gets-a-namesake", this::defineNamesake),
                        whileNodeIsOff("guest-moves", this::move),
                        new Disturbance("autostart-guest-gets-a-copy", Aim.PLAN, this::copyGuestWithAutostart),
                        new Disturbance("client-connects", Aim.GUARD, this::connectClient),
                        Disturbance.onWorld("client-writes", Aim.PATCH, (world, node) -> hosts.writes.write(node)),
                        Disturbance.onWorld("backend-dies", Aim.GUARD, (world, node) -> world.kill(BACKEND)),
                        Disturbance.onWorld("extra-dies", Aim.GUARD, (world, node) -> world.kill("ovs-e2")),
                        Disturbance.onWorld(
                                "extra-boots", Aim.GUARD, (world, node) -> world.rebootOrSwitchOn("ovs-e2")),
                        Disturbance.onWorld("metadata-master-moves", Aim.GUARD, (world, node) -> {
                            hosts.setMetadataMaster("ovs-m3", node);
                            world.atRepair(() -> hosts.setMetadataMaster("ovs-m3", "ovs-m3"));
                        })),
                Fault.TEST_FILE_STAYS,
                Fault.VPOOL_NOT_LISTED,
                Fault.DEAF_GUESTS,
                Fault.FOREIGN_SNAPSHOT,
                Fault.DYING_GUESTS,
                Fault.VPOOL_NOT_MOUNTED,
                Fault.STOPPED_VOLUME,
                Fault.RABBITMQCTL_HANGS,
                Fault.HANGS_IN_SHUTDOWN,
                Fault.BMC_DEAD,
                Fault.IGNORES_POWER_ON);
    }

    /** Waits until the node of a guest is off while the rest of the cluster works. A case gets one copy at most. */
    private Disturbance whileNodeIsOff(String name, BiConsumer<World, String> copy) {
        return new Disturbance(
                name,
                Aim.FIRST,
                (trial, node) -> trial.atFirstChance(() -> {
                    Optional<String> guest = guests.stream()
                            .filter(any -> hasRoomForCopy())
                            .filter(one -> !hosts.isUp(hosts.homeOf(one)) && !withAutostart.contains(one))
                            .findFirst();
                    guest.ifPresent(original -> {
                        trial.tell("%s: %s, on %s".formatted(name, original, HOME_OF_COPY));
                        trial.world.byOthers(() -> copy.accept(trial.world, original));
                    });
                    return guest.isPresent();
                }));
    }

    private boolean hasRoomForCopy() {
        return hosts.isUp(HOME_OF_COPY)
                && isQuorum(hosts.masters().stream())
                && hosts.guests().stream().map(hosts::homeOf).noneMatch(HOME_OF_COPY::equals);
    }

    /** The plan of the stop sees the autostart. The copy runs from the plan of the restart until the repair. */
    private void copyGuestWithAutostart(Trial trial, String node) {
        for (String guest : List.copyOf(guests)) {
            if (hosts.homeOf(guest).equals(node) && runs(guest) && !isWholeShutdown && withAutostart.add(guest)) {
                hosts.enableAutostart(guest);
                trial.atFirstChance(() -> {
                    boolean isDue = trial.lastMoment().name.startsWith("Task_SurveyEnvironment")
                            && hosts.changes("shutdown").contains(node)
                            && !hosts.isUp(node)
                            && hasRoomForCopy();
                    if (isDue) {
                        trial.world.byOthers(() -> runCopyUntilRepair(trial.world, guest));
                    }
                    return isDue;
                });
            }
        }
    }

    private void runCopyUntilRepair(World world, String guest) {
        String copy = startCopy(hosts.definitionOf(guest).anew("rescue01"));
        world.atRepair(() -> {
            hosts.stopWorkload(copy);
            undefine(copy);
        });
    }

    /** A shutdown lists the clients for the last time before its first power-off. */
    private void connectClient(Trial trial, String node) {
        if (hosts.changes("shutdown").isEmpty()
                && !trial.lastMoment().name.endsWith("-waits")
                && hosts.isUp(node)
                && hosts.volumeOwners().contains(node)) {
            hosts.connectClient(node, CLIENT);
            withClient.add(node);
            trial.world.atRepair(() -> {
                hosts.disconnectClient(node);
                withClient.remove(node);
            });
        }
    }

    private void defineAnew(World world, String guest) {
        startCopy(hosts.definitionOf(guest).anew(guest));
        world.atRepair(() -> undefine(guest));
    }

    private void defineUnderAnotherName(World world, String guest) {
        String copy = startCopy(hosts.definitionOf(guest).anew("rescue01"));
        world.atRepair(() -> hosts.setDisk(copy, "/mnt/vpool1/clone.raw"));
    }

    private void defineNamesake(World world, String guest) {
        startCopy(hosts.definitionOf(guest).anew(guest).withDisk("/mnt/vpool1/restored.raw"));
        world.atRepair(() -> undefine(guest));
    }

    /** The old definition stays on its node. */
    private void move(World world, String guest) {
        startCopy(hosts.definitionOf(guest));
        guests.remove(guest);
    }

    private String startCopy(Definition definition) {
        String copy = hosts.define(HOME_OF_COPY, definition);
        copies.add(Outage.stopped(HOME_OF_COPY, definition.name()));
        start(copy);
        return copy;
    }

    @Override
    public Set<Outage> definedByOthers() {
        return Set.copyOf(copies);
    }

    private void undefine(String guest) {
        hosts.undefine(guest);
        guests.remove(guest);
    }

    /** The repair moves the guest's vDisk to the guest's own node. */
    private void startGuestOnVolumeOf(World world, String owner) {
        if (hosts.volumeOwners().contains(owner) && hosts.isUp(owner) && !guests.contains(SPARE_GUEST)) {
            hosts.useVolumeOf(SPARE_GUEST, owner);
            start(SPARE_GUEST);
            world.atRepair(() -> hosts.useVolumeOf(SPARE_GUEST, hosts.homeOf(SPARE_GUEST)));
        }
    }
}
