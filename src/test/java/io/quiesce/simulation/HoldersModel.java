package io.quiesce.simulation;

import io.quiesce.simulation.Hazard.Excuse;
import io.quiesce.story.scripted.ScriptedVcs;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The part of {@link VeritasModel} that knows who else uses the mounts of the service groups, and whom a stop harms. */
final class HoldersModel {

    /** An application of the inventory. It runs on all nodes, and has a file on the mount of one group. */
    static final String COLLECTOR = "collector";

    /** A foreign holder. Its program tells how long it takes. */
    enum Backup {
        /** It ends within every limit, so it needs no person. */
        BRIEF("tar", Duration.ofSeconds(90)),
        /** It ends by itself, after the question of a long drain has opened. */
        LONG("rsync", Duration.ofHours(1)),
        /** It ends only at the repair. */
        HUNG("cpio", Duration.ofDays(3650));

        private final String program;
        private final Duration takes;

        Backup(String program, Duration takes) {
            this.program = program;
            this.takes = takes;
        }
    }

    private final ScriptedVcs hosts;
    private final List<String> described = new ArrayList<>();

    /** The copies of the application that Quiesce has stopped, each with whether it was the only one. */
    private final Map<String, Boolean> halted = new HashMap<>();

    private List<String> collectorHomes = List.of();
    private Set<String> collectors = Set.of();

    HoldersModel(ScriptedVcs hosts) {
        this.hosts = hosts;
    }

    // The layout

    void addCollector(String point) {
        collectorHomes = hosts.nodes();
        collectors = hosts.holders().application(COLLECTOR, point + "/spool", collectorHomes.toArray(String[]::new));
        hosts.on(COLLECTOR + " stop", (node, line) -> {
            halted.keySet().removeAll(collectors);
            collectors.remove(node);
            halted.put(node, collectors.isEmpty() && !halted.containsValue(false));
            return hosts.changed("halt", COLLECTOR);
        });
        described.add("the application %s uses %s".formatted(COLLECTOR, point));
    }

    void addBackup(Backup backup, String node, String point) {
        hosts.holders().start(node, backup.program, "backup", point + "/state", backup.takes);
        described.add("%s uses %s on %s for %s".formatted(backup.program, point, node, backup.takes));
    }

    List<String> describe() {
        return List.copyOf(described);
    }

    // The application

    boolean hasCollector() {
        return !collectorHomes.isEmpty();
    }

    List<Outage> outages() {
        return collectorHomes.stream()
                .filter(node -> !collectors.contains(node))
                .map(node -> Outage.stopped(node, COLLECTOR))
                .toList();
    }

    /** See {@link Model#looksMoved}. */
    boolean looksMoved(Outage outage) {
        return outage.name().equals(COLLECTOR) && halted.getOrDefault(outage.node(), false) && !collectors.isEmpty();
    }

    void startCollector(String node) {
        if (hosts.isUp(node)) {
            collectors.add(node);
        }
    }

    void stopCollector(String node) {
        if (hasCollector()) {
            collectors.remove(node);
        }
    }

    // Backups

    /** Without /data, whose holder is a fault of its own and would make the first drain hide the later ones. */
    List<String> mountPoints() {
        return hosts.groups().stream()
                .filter(group -> !group.equals(ScriptedVcs.MOUNT))
                .flatMap(group -> hosts.group(group).mountPoints().stream())
                .toList();
    }

    void begin(Backup backup, World world, String node) {
        mountPoints().stream().filter(hosts.mountsOn(node)::contains).forEach(point -> addBackup(backup, node, point));
        world.atRepair(() -> hosts.holders().finish(node, Backup.HUNG.program));
    }

    boolean isRunning(Backup backup) {
        return hosts.nodes().stream()
                .flatMap(node -> mountPoints().stream().flatMap(point -> hosts.holdersOf(node, point).stream()))
                .anyMatch(holder -> holder.program().equals(backup.program));
    }

    // Harm

    /** See {@link Model#againstStops}. */
    Map<String, List<Hazard>> againstStops() {
        Map<String, List<Hazard>> byChange = new HashMap<>();
        for (String node : hosts.nodes()) {
            for (String group : hosts.groupsOn(node)) {
                List<Hazard> ofGroup = new ArrayList<>();
                for (String resource : hosts.resourcesOn(group, node)) {
                    List<Hazard> cuts = hazards("a holder is cut off", hosts.cutOffBy(resource, node), Excuse.SHOWN);
                    List<Hazard> parents =
                            hazards("a parent group still runs", hosts.programsAbove(group, node), Excuse.NONE);
                    ofGroup.addAll(cuts);
                    byChange.put(
                            "stop-resource %s %s".formatted(resource, node),
                            Stream.concat(cuts.stream(), parents.stream()).toList());
                }
                stopsOf(group, node).forEach(change -> byChange.put(change, ofGroup));
            }
        }
        return byChange;
    }

    private static List<Hazard> hazards(String kind, List<String> objects, Excuse excuse) {
        return objects.stream().map(object -> new Hazard(kind, object, excuse)).toList();
    }

    private Stream<String> stopsOf(String group, String node) {
        return switch (group) {
            case ScriptedVcs.CVM -> Stream.of("leave " + node);
            case ScriptedVcs.MOUNT -> Stream.of("unmount " + node, "forced-unmount " + node);
            default ->
                Stream.concat(
                        Stream.of("offline %s %s".formatted(group, node)),
                        hosts.nodes().stream().map(target -> "switch %s %s".formatted(group, target)));
        };
    }
}
