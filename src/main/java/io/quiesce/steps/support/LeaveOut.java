package io.quiesce.steps.support;

import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.VPool;
import io.quiesce.run.lock.ClusterLock;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The names that a person left out at the start of a run. They come from the cluster lock, because users can write
 * process variables. Pure.
 *
 * @param names the names of nodes, vPools and applications
 */
public record LeaveOut(Set<String> names) {

    /** The start variable that holds the names, separated by commas. */
    public static final String SETTING = ClusterLock.LEAVE_OUT;

    /**
     * The kind of the finding that volumes stay unflushed. Only an approver who did not start the run may accept it.
     */
    public static final String NOT_FLUSHED = "left out, not flushed";

    public LeaveOut {
        names = Set.copyOf(names);
    }

    public static LeaveOut of(String text) {
        return new LeaveOut(Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .collect(Collectors.toSet()));
    }

    public static LeaveOut of(ClusterLock lock) {
        return of(lock.settings().getOrDefault(SETTING, ""));
    }

    /**
     * Returns why these names cannot be left out of a run; empty if they can.
     *
     * @param own the nodes that the run is about; empty if it is about the whole cluster
     */
    public Optional<String> refusal(Cluster cluster, List<String> own) {
        for (String name : new TreeSet<>(names)) {
            long matches = candidates(cluster).values().stream()
                    .filter(ofOneKind -> ofOneKind.contains(name))
                    .count();
            if (matches != 1) {
                return Optional.of(unclearName(cluster, name, matches));
            }
        }
        Optional<String> node = own.stream().filter(names::contains).findFirst();
        if (node.isPresent()) {
            return Optional.of("The run targets the node '%s', so it cannot be left out.".formatted(node.get()));
        }
        List<String> nodes = cluster.nodeNames();
        return !nodes.isEmpty() && names.containsAll(nodes)
                ? Optional.of("All nodes of the cluster '%s' are left out, and nothing remains to be done."
                        .formatted(cluster.name()))
                : Optional.empty();
    }

    /** Lists the names that a person may leave out, by their kind. */
    private static Map<String, List<String>> candidates(Cluster cluster) {
        Map<String, List<String>> byKind = new LinkedHashMap<>();
        byKind.put("nodes", cluster.nodeNames());
        byKind.put("vPools", cluster.vpools().stream().map(VPool::name).toList());
        byKind.put(
                "applications",
                cluster.applications().stream().map(Application::name).toList());
        byKind.values().removeIf(List::isEmpty);
        return byKind;
    }

    private static String unclearName(Cluster cluster, String name, long matches) {
        List<String> choices = new ArrayList<>();
        candidates(cluster).forEach((kind, all) -> choices.add("the %s %s".formatted(kind, String.join(", ", all))));
        return "The cluster '%s' has %s '%s' that could be left out; it has %s."
                .formatted(cluster.name(), matches == 0 ? "no" : "more than one", name, String.join("; ", choices));
    }

    public List<Target> remainingTargets(List<Target> targets) {
        return targets.stream().filter(target -> !has(target.node())).toList();
    }

    public boolean has(String name) {
        return names.contains(name);
    }

    /** Says in what state a left-out node is. A person who counts on it must learn that it is off. */
    public static Finding nodeFinding(String node, Sighting sighting) {
        if (sighting.answers()) {
            return Finding.needsConsent(node, LeaveOutCode.NODE_UP);
        }
        String state = sighting.silence();
        if (sighting.isProvedOff()) {
            return Finding.needsConsent(node, LeaveOutCode.NODE_OFF, state).withKind("left out, off");
        }
        LeaveOutCode code =
                sighting.presence() == NodePresence.UP ? LeaveOutCode.NODE_SILENT : LeaveOutCode.NODE_MAY_BE_OFF;
        return Finding.needsConsent(node, code, state).withKind("left out, silent");
    }

    /** Returns a finding that needs consent for each application left out, in any stack. */
    public List<Finding> findings(Cluster cluster) {
        List<Finding> findings = new ArrayList<>();
        cluster.applications().stream()
                .filter(application -> has(application.name()))
                .forEach(application ->
                        findings.add(Finding.needsConsent(application.name(), LeaveOutCode.APPLICATION)));
        return findings;
    }
}
