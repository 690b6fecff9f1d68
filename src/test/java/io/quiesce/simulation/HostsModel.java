package io.quiesce.simulation;

import static io.quiesce.story.ScriptedCluster.exits;

import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.Fault;
import io.quiesce.story.ScriptedCluster;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Two plain hosts that both run the application ledger. It does not start by itself after a boot. */
final class HostsModel implements Model {

    private static final String LEDGER = "ledger";

    private final ScriptedCluster hosts;
    private final Set<String> homes = new TreeSet<>(Set.of("db-1", "db-2"));
    private final Set<String> running = new HashSet<>(homes);

    private final Clock clock;

    HostsModel(Clock clock) {
        this.clock = clock;
        hosts = new ScriptedCluster("hosts", clock, "db-1", "db-2") {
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
            running.remove(node);
            return hosts.changed("halt", LEDGER);
        });
        hosts.on("ledger start", (node, line) -> {
            running.add(node);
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
                new Exercise("if-needed", "hosts-rolling-reboot", Map.of("onlyIfNeeded", true), () -> hosts.nodes()
                        .forEach(hosts::patchByHand)),
                new Exercise("reboot", "hosts-reboot-host", Map.of("node", "db-1", "patch", true), () -> {
                    homes.remove("db-2");
                    running.remove("db-2");
                }),
                new Exercise(
                        "later",
                        "hosts-rolling-reboot",
                        Map.of("notBefore", clock.instant().plusSeconds(1800).toString())),
                new Exercise("shutdown", "hosts-shutdown", Map.of()));
    }

    @Override
    public List<Hazard> needs(String node) {
        String other = peer(node);
        if (!hosts.isUp(other)) {
            return List.of(new Hazard("the other host is down", other, Excuse.APPROVER));
        }
        List<Hazard> hazards = new ArrayList<>();
        if (hosts.has(other, Fault.UNHEALTHY)) {
            hazards.add(new Hazard("the other host is unhealthy", other, Excuse.APPROVER));
        }
        if (homes.contains(other) && !running.contains(other)) {
            hazards.add(new Hazard("the other copy of the application is down", LEDGER, Excuse.APPROVER));
        }
        return hazards;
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
        }
    }

    @Override
    public void crash(String node) {
        running.remove(node);
    }

    @Override
    public List<Disturbance> disturbances() {
        return List.of(Disturbance.fault(Fault.UNHEALTHY, Disturbance.Aim.PEER));
    }
}
