package io.quiesce.steps.machines;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.NodeSelector.NodeSelection;
import io.quiesce.inventory.Role;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.plan.SharedSteps;
import io.quiesce.run.step.Run;
import io.quiesce.runbooks.release.RunbookVersions;
import io.quiesce.runbooks.rules.drawn.DrawnRunbook;
import io.quiesce.runbooks.rules.model.DrawnAction;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RunScope;
import io.quiesce.steps.support.Sighting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Says which nodes the shutdown of a cluster powers off, and whether they are off already. Thread-safe. */
@Component
public final class ShutdownNodes {

    private static final Role BACKEND = new Role("backend");

    private final Originals originals;
    private final RunbookVersions versions;
    private final PresenceProbe presence;
    private final ClusterLocks locks;

    ShutdownNodes(Originals originals, RunbookVersions versions, PresenceProbe presence, ClusterLocks locks) {
        this.originals = originals;
        this.versions = versions;
        this.presence = presence;
        this.locks = locks;
    }

    /** Returns none if the stack has no shutdown. Other nodes, such as clients, stay on. */
    public List<Target> findTargets(Cluster cluster, boolean backendToo) {
        return Target.listOf(
                cluster.name(),
                find(cluster, backendToo, drawn -> drawn.outline().actions()));
    }

    /** Like {@link #findTargets}, but ignores how an editor has changed a shipped shutdown. */
    public Set<String> findAsShipped(Cluster cluster, boolean backendToo) {
        return Set.copyOf(find(cluster, backendToo, DrawnRunbook::shippedActions));
    }

    private List<String> find(Cluster cluster, boolean backendToo, Function<DrawnRunbook, List<DrawnAction>> actions) {
        String runbook = cluster.stack().shutdownRunbook();
        // the steps of a stack in Java take their nodes from the cluster, and not from the diagram
        boolean hasOwnSteps = originals.starts().containsKey(runbook);
        Set<String> drawn = selectedBy(
                versions.forStart(cluster.name(), runbook).map(actions).orElse(List.of()), cluster);
        return cluster.nodes().stream()
                .filter(node ->
                        hasOwnSteps ? backendToo || !node.roles().contains(BACKEND) : drawn.contains(node.name()))
                .map(Node::name)
                .toList();
    }

    /** Returns the nodes that the shared power-off steps among these select. One that is not known yet may be any. */
    public static Set<String> selectedBy(List<DrawnAction> actions, Cluster cluster) {
        return actions.stream()
                .filter(action -> action.bean().equals(SharedSteps.SHUT_DOWN_HOSTS))
                .flatMap(action -> NodeSelector.select(action.input("nodes"), cluster, Optional.empty())
                                instanceof NodeSelection.Selected selected
                        ? selected.nodes().stream().map(Node::name)
                        : cluster.nodeNames().stream())
                .collect(Collectors.toSet());
    }

    /**
     * Lets a new run complete an interrupted shutdown. Before its first plan, leaves out the unreachable nodes that
     * would block it, if their BMCs report them off.
     *
     * @return whether any node was left out, so that the checks must be repeated
     */
    public boolean leaveOutWhatIsOff(Run run, List<Finding> findings) {
        RunScope scope = RunScope.of(run);
        List<String> silent = findings.stream()
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS
                        && HostCode.NO_ANSWER.id().equals(finding.code()))
                .map(Finding::subject)
                .toList();
        if (silent.isEmpty()
                || !scope.lock().runbook().equals(scope.cluster().stack().shutdownRunbook())
                || run.findPlan().isPresent()) {
            return false;
        }
        Set<String> names = new TreeSet<>(scope.leaveOut().names());
        presence.ask(scope.targets(silent), run.runner()).forEach((target, seen) -> {
            if (seen.isProvedOff()) {
                names.add(target.node());
            }
        });
        if (names.equals(scope.leaveOut().names())
                || names.containsAll(scope.cluster().nodeNames())) {
            return false;
        }
        locks.leaveOut(scope.lock(), names);
        return true;
    }

    /**
     * Returns the state of each node if none of them answers, and otherwise nothing. Probes one node first, so that a
     * running cluster is not kept waiting.
     */
    public Optional<List<Sighting>> ifAllSilent(List<Target> nodes, CommandRunner runner) {
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        List<Sighting> seen =
                new ArrayList<>(presence.ask(nodes.subList(0, 1), runner).values());
        if (nodes.size() > 1 && !seen.get(0).answers()) {
            seen.addAll(presence.ask(nodes.subList(1, nodes.size()), runner).values());
        }
        return Optional.of(seen).filter(all -> all.stream().noneMatch(Sighting::answers));
    }
}
