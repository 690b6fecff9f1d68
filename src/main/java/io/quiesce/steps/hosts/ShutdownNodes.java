package io.quiesce.steps.hosts;

import io.quiesce.command.CommandRunner;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.NodeSelection;
import io.quiesce.inventory.Role;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.model.DrawnAct;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.support.SharedSteps;
import io.quiesce.steps.support.Sighting;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Says which nodes the shutdown of a cluster powers off, and whether they are off already. Thread-safe. */
@Component
public final class ShutdownNodes {

    private static final Role BACKEND = new Role("backend");

    private final Originals originals;
    private final RunbookVersions versions;
    private final PresenceProbe presence;

    ShutdownNodes(Originals originals, RunbookVersions versions, PresenceProbe presence) {
        this.originals = originals;
        this.versions = versions;
        this.presence = presence;
    }

    /** Returns none if the stack has no shutdown. Other nodes, such as clients, stay on. */
    public List<Target> of(Cluster cluster, boolean backendToo) {
        String runbook = cluster.stack().shutdownRunbook();
        // the steps of a stack in Java take their nodes from the cluster, and not from the diagram
        boolean hasOwnSteps = originals.starts().containsKey(runbook);
        List<DrawnAct> acts = versions.forStart(cluster.name(), runbook)
                .map(drawn -> drawn.outline().acts())
                .orElse(List.of());
        Set<String> drawn = acts.stream()
                .filter(act -> act.bean().equals(SharedSteps.SHUT_DOWN_HOSTS))
                .flatMap(act -> NodeSelector.select(act.input("nodes"), cluster, Optional.empty())
                                instanceof NodeSelection.Selected selected
                        ? selected.nodes().stream().map(Node::name)
                        : cluster.nodeNames().stream())
                .collect(Collectors.toSet());
        return cluster.nodes().stream()
                .filter(node ->
                        hasOwnSteps ? backendToo || !node.roles().contains(BACKEND) : drawn.contains(node.name()))
                .map(node -> new Target(cluster.name(), node.name()))
                .toList();
    }

    /**
     * Whether there are nodes, and all pass the test. Probes one node first, so that a running cluster is not kept
     * waiting.
     */
    public boolean areAll(List<Target> nodes, Predicate<Sighting> test, CommandRunner runner) {
        Predicate<List<Target>> pass = some ->
                some.isEmpty() || presence.ask(some, runner).values().stream().allMatch(test);
        return !nodes.isEmpty() && pass.test(nodes.subList(0, 1)) && pass.test(nodes.subList(1, nodes.size()));
    }
}
