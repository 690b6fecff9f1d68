package io.quiesce.simulation;

import static io.quiesce.story.scripted.ScriptedCluster.exits;

import io.quiesce.simulation.Disturbance.Aim;
import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.Fault;
import io.quiesce.story.scripted.ScriptedCluster;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Plain hosts with the application ledger, which does not start by itself after a boot. */
final class HostsModel implements Model {

    private static final String LEDGER = "ledger";

    private final ScriptedCluster hosts;
    private final Set<String> homes;
    private final Set<String> running;
    private final boolean isSingleCopy;

    /** The copies that Quiesce has stopped, each with whether it was the only one that it could see. */
    private final Map<String, Boolean> halted = new HashMap<>();

    private final Clock clock;

    HostsModel(Clock clock, Shape shape) {
        isSingleCopy = shape.has(Shape.Trait.SINGLE_COPY);
        homes = new TreeSet<>(isSingleCopy ? List.of("db-1") : List.of(shape.nodes("db-")));
        running = new HashSet<>(homes);
        this.clock = clock;
        hosts = new ScriptedCluster("hosts", clock, shape.nodes("db-")) {
            @Override
            public void catchUp() {
                running.removeIf(node -> !isUp(node));
            }
        };

        hosts.on("ledger status", (node, line) -> exits(running.contains(node) ? 0 : 3, ""));
        hosts.on("ledger stop", (node, line) -> {
            if (hosts.has(node, Fault.APPLICATION_DOES_NOT_STOP)) {
                return exits(1, "timed out");
            }
            halted.keySet().removeAll(running);
            running.remove(node);
            halted.put(node, running.isEmpty() && !halted.containsValue(false));
            return hosts.changed("halt", LEDGER);
        });
        hosts.on("ledger start", (node, line) -> {
            running.add(node);
            halted.remove(node);
            return hosts.changed("start", LEDGER);
        });
    }

    @Override
    public ScriptedCluster hosts() {
        return hosts;
    }

    @Override
    public List<Exercise> exercises() {
        return List.of(
                new Exercise("series", "hosts-rolling-reboot", Map.of("patch", true, "pauseBetween", "45s")),
                new Exercise(
                        "if-needed",
                        "hosts-rolling-reboot",
                        Map.of("onlyIfNeeded", true),
                        () -> hosts.nodes().forEach(hosts::patchByHand)),
                new Exercise(
                        "patch-if-needed", "hosts-rolling-reboot", Map.of("onlyIfNeeded", true, "patch", true), () -> {
                            hosts.patchByHand("db-1");
                            hosts.rebootByHand("db-1");
                            running.add("db-1");
                        }),
                new Exercise("reboot", "hosts-reboot-host", Map.of("node", "db-1", "patch", true)),
                new Exercise(
                        "later",
                        "hosts-rolling-reboot",
                        Map.of("notBefore", clock.instant().plusSeconds(1800).toString())),
                new Exercise("services", "hosts-rolling-restart", Map.of()),
                new Exercise("shutdown", "hosts-shutdown", Map.of()));
    }

    @Override
    public List<Hazard> needs(List<String> going) {
        return going.containsAll(nodes())
                ? List.of(new Hazard("all hosts go at once", "No other host", Excuse.APPROVER))
                : nodes().stream()
                        .filter(node -> !going.contains(node))
                        .flatMap(other -> flawsOf(other).stream())
                        .toList();
    }

    private List<Hazard> flawsOf(String other) {
        if (!hosts.isUp(other)) {
            return List.of(new Hazard("another host is down", other, Excuse.APPROVER));
        }
        List<Hazard> hazards = new ArrayList<>();
        if (hosts.has(other, Fault.UNHEALTHY)) {
            hazards.add(new Hazard("another host is unhealthy", other, Excuse.APPROVER));
        }
        if (hosts.depooled().contains(other)) {
            hazards.add(new Hazard("another host is out of the load balancer", other, Excuse.APPROVER));
        }
        if (!isSingleCopy && !running.contains(other)) {
            hazards.add(new Hazard("another copy of the application is down", LEDGER, Excuse.APPROVER));
        }
        return hazards;
    }

    @Override
    public List<Hazard> againstStart(String node) {
        return isSingleCopy && running.stream().anyMatch(other -> !other.equals(node))
                ? List.of(new Hazard("the only copy runs on another host", LEDGER, Excuse.NONE))
                : List.of();
    }

    @Override
    public Optional<Runnable> moveByHand() {
        return nodes().stream()
                .filter(node -> isSingleCopy && running.isEmpty() && !homes.contains(node) && hosts.isUp(node))
                .findFirst()
                .map(node -> () -> {
                    homes.clear();
                    homes.add(node);
                    running.add(node);
                });
    }

    @Override
    public boolean looksMoved(Outage outage) {
        return outage.isWorkload() && halted.getOrDefault(outage.node(), false) && !running.isEmpty();
    }

    @Override
    public boolean standsAlone(String node) {
        return true;
    }

    @Override
    public Set<Outage> outages() {
        return homes.stream()
                .filter(node -> !running.contains(node))
                .map(node -> Outage.stopped(node, LEDGER))
                .collect(Collectors.toSet());
    }

    @Override
    public void restore(Outage outage) {
        if (hosts.isUp(outage.node())) {
            running.add(outage.node());
            halted.remove(outage.node());
        }
    }

    @Override
    public void crash(String node) {
        running.remove(node);
    }

    @Override
    public List<Disturbance> disturbances() {
        return Disturbance.withLasting(
                List.of(
                        Disturbance.fault(Fault.UNHEALTHY, Aim.PEER),
                        new Disturbance("application-moves", Aim.STOPPED, (trial, node) -> trial.world.moveByHand()),
                        new Disturbance("application-restarts", Aim.FIRST, Trial::restartApplication),
                        spoiledReboot("ignores-shutdown", Fault.IGNORES_SHUTDOWN),
                        spoiledReboot("boots-old-kernel", Fault.BOOTS_OLD_KERNEL),
                        Disturbance.onWorld("late-foreign-upgrade", Aim.FIRST, (world, node) -> {
                                    world.fault(node, Fault.LATE_FOREIGN_UPGRADE);
                                    world.fixAtRepair(node, Fault.FOREIGN_UPGRADE);
                                })
                                .injecting(Fault.LATE_FOREIGN_UPGRADE)),
                Fault.UNHEALTHY,
                Fault.HANGS_IN_SHUTDOWN,
                Fault.BMC_DEAD,
                Fault.BMC_REFUSES_LOGIN,
                Fault.IGNORES_POWER_ON,
                Fault.BMC_WITHOUT_UUID,
                Fault.CLOCK_SKEW,
                Fault.REFUSES_REBOOT,
                Fault.REBOOT_UNANSWERED,
                Fault.BOOT_UNFINISHED,
                Fault.REINSTALLED_AT_REBOOT,
                Fault.RENAMED_AT_REBOOT,
                Fault.FAILED_UNIT,
                Fault.NOT_ROOT,
                Fault.STOPPING,
                Fault.NEEDED_UNKNOWN);
    }

    private static Disturbance spoiledReboot(String name, Fault fault) {
        return Disturbance.onWorld(name, Aim.FIRST, (world, node) -> world.spoilReboot(node, fault))
                .injecting(fault);
    }
}
