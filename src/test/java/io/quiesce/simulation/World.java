package io.quiesce.simulation;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.Target;
import io.quiesce.story.Fault;
import io.quiesce.story.ScriptedCluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** A model, and what is true of all stacks: who caused each outage, and which faults wait for their repair. */
final class World {

    private static final Command POWER_STATE = Command.power("tick", "power state", Duration.ofSeconds(1));

    final Model model;

    private final Deque<Runnable> repairs = new ArrayDeque<>();
    /** The outages that Quiesce has caused, each with its run. */
    private final Map<Outage, String> ours = new HashMap<>();

    private final Set<Outage> foreign = new HashSet<>();
    /** What a run had stopped, and somebody else has started again. */
    private final Map<Outage, String> startedAgain = new HashMap<>();

    /** What was stopped by others when its node was patched. If the patch starts it, to stop it puts it back. */
    private final Set<Outage> foreignAtPatch = new HashSet<>();

    private final Set<String> killed = new HashSet<>();
    private final Set<String> switchedOnByOthers = new HashSet<>();
    private int foreignChanges;

    World(Model model) {
        this.model = model;
    }

    ScriptedCluster clusterOf(String node) {
        return model.clusters().stream()
                .filter(cluster -> cluster.nodes().contains(node))
                .findFirst()
                .orElseThrow();
    }

    boolean isUp(String node) {
        return clusterOf(node).isUp(node);
    }

    boolean isOff(String node) {
        return clusterOf(node).off().contains(node);
    }

    /** Scripted hosts finish a reboot only when they are asked something. */
    void tick() {
        model.clusters()
                .forEach(cluster ->
                        cluster.run(new Target(cluster.name(), cluster.nodes().get(0)), POWER_STATE));
    }

    // Who has caused what

    /** Ascribes the new outages to this run. */
    void ascribeTo(String run) {
        Set<Outage> now = model.allOutages();
        ours.keySet().retainAll(now);
        foreign.retainAll(now);
        startedAgain.keySet().removeAll(now);
        now.stream().filter(foreignAtPatch::contains).forEach(foreign::add);
        now.stream().filter(outage -> !foreign.contains(outage)).forEach(outage -> ours.putIfAbsent(outage, run));
    }

    /** What dies with its node because a person has skipped its halt is that person's to start. */
    void disownWorkloads(String node) {
        model.allOutages().stream()
                .filter(outage -> outage.isWorkload() && outage.node().equals(node) && !ours.containsKey(outage))
                .forEach(foreign::add);
    }

    /** A plan says that it leaves the start of some applications to a person, since they may have moved. */
    void leaveToPerson(String sentence) {
        List.copyOf(ours.keySet()).stream()
                .filter(outage -> outage.isWorkload() && sentence.contains(outage.toString()))
                .forEach(outage -> {
                    ours.remove(outage);
                    foreign.add(outage);
                });
    }

    /** Does something behind the back of Quiesce. */
    void byOthers(Runnable action) {
        Set<Outage> before = model.allOutages();
        List<Boolean> power = model.nodes().stream().map(this::isUp).toList();
        action.run();
        Set<Outage> now = model.allOutages();
        now.stream().filter(outage -> !before.contains(outage)).forEach(foreign::add);
        ours.forEach((outage, run) -> {
            if (outage.isWorkload() && !now.contains(outage) && !switchedOnByOthers.contains(outage.node())) {
                startedAgain.put(outage, run);
            }
        });
        ours.keySet().retainAll(now);
        foreign.retainAll(now);
        startedAgain.keySet().removeAll(now);
        if (!now.equals(before)
                || !power.equals(model.nodes().stream().map(this::isUp).toList())) {
            foreignChanges++;
        }
    }

    Map<Outage, String> ours() {
        // some outages end with time
        ours.keySet().retainAll(model.allOutages());
        return Map.copyOf(ours);
    }

    List<Outage> startedAgain(String node, String run) {
        return startedAgain.keySet().stream()
                .filter(outage -> outage.node().equals(node) && run.equals(startedAgain.get(outage)))
                .toList();
    }

    /** The person closes what a drain lists, which ends an outage of the run's own again. */
    void stopWhatWasStartedAgain(String run) {
        List.copyOf(startedAgain.keySet()).forEach(outage -> crash(outage.node()));
        ascribeTo(run);
    }

    void patched(String node) {
        foreign.stream().filter(outage -> outage.node().equals(node)).forEach(foreignAtPatch::add);
    }

    /** Once the node has gone down, the run has no more to stop there. */
    void wentDown(String node) {
        startedAgain.keySet().removeIf(outage -> outage.node().equals(node));
        switchedOnByOthers.remove(node);
        foreignAtPatch.removeIf(outage -> outage.node().equals(node));
    }

    boolean wasSwitchedOnByOthers(String node) {
        return switchedOnByOthers.contains(node);
    }

    /** Grows whenever somebody else changes the cluster. */
    int foreignChanges() {
        return foreignChanges;
    }

    // Disturbances

    void kill(String node) {
        if (!isOff(node)) {
            killed.add(node);
            clusterOf(node).cutPower(node);
        }
    }

    /** A node that is off hangs at its next boot. */
    void hang(String node) {
        fault(node, Fault.HANGS_IN_BOOT);
        if (isUp(node)) {
            clusterOf(node).rebootByHand(node);
        }
    }

    void rebootOrSwitchOn(String node) {
        clusterOf(node).rebootByHand(node);
        switchedOnByOthers.add(node);
        foreignChanges++;
    }

    void crash(String node) {
        if (isUp(node)) {
            model.crash(node);
        }
    }

    void startWorkloads(String node) {
        model.allOutages().stream()
                .filter(outage -> outage.isWorkload() && outage.node().equals(node) && isUp(node))
                .forEach(model::restore);
    }

    void fault(String node, Fault fault) {
        ScriptedCluster cluster = clusterOf(node);
        cluster.fault(node, fault);
        atRepair(() -> {
            if (cluster.has(node, fault)) {
                cluster.fix(node, fault);
            }
        });
    }

    void atRepair(Runnable repair) {
        repairs.add(repair);
    }

    /** Undoes what the disturbances did, and nothing that Quiesce did. */
    void repair() {
        while (!repairs.isEmpty()) {
            repairs.remove().run();
        }
        byOthers(() -> {
            for (String node : model.nodes()) {
                boolean hangs = !isUp(node) && !isOff(node);
                if (hangs || (killed.remove(node) && isOff(node))) {
                    rebootOrSwitchOn(node);
                }
            }
        });
        byOthers(() -> model.allOutages().stream().filter(foreign::contains).forEach(model::restore));
    }

    /** What keeps the cluster from being as it was at the start. */
    List<String> flaws() {
        return Stream.concat(
                        model.nodes().stream().filter(node -> !isUp(node)).map(node -> node + " is down"),
                        model.allOutages().stream().map(Outage::toString))
                .sorted()
                .toList();
    }
}
