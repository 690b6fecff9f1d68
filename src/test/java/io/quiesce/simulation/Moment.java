package io.quiesce.simulation;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** A point at which a case can be disturbed: the beginning of a step, its first poll, or a question. */
final class Moment {

    /** Such as {@code Task_PatchHosts-2}, for the second visit of that step. */
    final String name;

    final String run;

    /** Whether the power is out. */
    boolean isOnBattery;

    private final String purpose;

    private final boolean isWait;
    final boolean isOfWholeCluster;
    private final Set<Outage> outages;
    private final Set<String> verbs = new TreeSet<>();
    private String node;

    /** @param node empty if the run is about a whole cluster */
    Moment(String name, String purpose, String run, String node, boolean isWait, Set<Outage> outages) {
        this.name = name;
        this.purpose = purpose;
        this.run = run;
        this.node = node;
        this.isOfWholeCluster = node.isEmpty();
        this.isWait = isWait;
        this.outages = outages;
    }

    /** Notes a change that the step went on to make. */
    void changed(String on, String change) {
        verbs.add(change.startsWith("run ") ? change : change.split(" ")[0]);
        node = node.isEmpty() ? on : node;
    }

    /** The same for the same change or wait in another turn or runbook. In a whole cluster, each visit has other nodes. */
    List<Object> kind(Exercise exercise) {
        return List.of(purpose, isWait, verbs, isOfWholeCluster && !exercise.isSeries() ? name : "");
    }

    String nodeIn(Model model) {
        return node.isEmpty() ? model.nodes().get(0) : node;
    }

    static boolean isFirstPlan(String name) {
        return name.matches("Task_Survey\\w+-1");
    }

    boolean isChange() {
        return !verbs.isEmpty();
    }

    /** Whether a disturbance with this aim can do anything here. */
    boolean suits(Disturbance.Aim aim) {
        boolean isStopped = outages.stream()
                .anyMatch(outage -> outage.isWorkload() && (outage.node().equals(node) || node.isEmpty()));
        return switch (aim) {
            case NODE, PEER, RUN, FIRST, BATTERY -> isWait || isChange();
            case BETWEEN -> name.matches("Task_Survey\\w+-2") && !isOfWholeCluster;
            case LIFE -> isWait || isChange() || suits(Disturbance.Aim.BETWEEN);
            case STOPPED -> (isWait || isChange()) && isStopped;
            case RUNNING -> (isWait || isChange()) && !isStopped;
            case CHANGE, TRANSPORT -> isChange();
            case GUARD ->
                verbs.stream().anyMatch(verb -> verb.matches("snapshot|patch|reboot|shutdown|leave|vm-start"));
            case PLAN -> isFirstPlan(name) && !isOfWholeCluster;
            case DOWNLOAD -> verbs.contains("download");
            case PATCH -> verbs.contains("patch");
        };
    }
}
