package io.quiesce.steps.finalcheck;

import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.run.finalcheck.Services;
import io.quiesce.run.finalcheck.Services.Instance;
import io.quiesce.run.finalcheck.Services.Placement;
import io.quiesce.run.finalcheck.Snapshot;
import io.quiesce.run.step.Run;
import io.quiesce.steps.applications.ApplicationInstances;
import io.quiesce.steps.disruption.Neighbours;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.RecentReadings;
import io.quiesce.steps.support.RunScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.stereotype.Component;

/** Finds out what a cluster has in service, with the probes of its status runbook. Thread-safe. */
@Component
record SnapshotProbe(
        @Qualifier("everywhere") FanOut everywhere,
        Inventory inventory,
        List<StackSnapshots> stacks,
        RecentReadings recent) {

    static final String APPLICATION = "application";

    Optional<StackSnapshots> stackOf(Cluster cluster) {
        return stacks.stream()
                .filter(stack -> stack.stack().equals(cluster.stack()))
                .findFirst();
    }

    /**
     * Returns the nodes to compare. A run for individual nodes covers only them and their neighbours, so that its cost
     * does not grow with the cluster. A stack written in Java always needs all nodes.
     */
    List<String> scope(Cluster cluster, List<String> own) {
        if (stackOf(cluster).isPresent()) {
            return cluster.nodeNames();
        }
        Set<String> sharing = cluster.applications().stream()
                .filter(application -> own.stream().anyMatch(application::mayRunOn))
                .flatMap(application -> cluster.nodeNames().stream().filter(application::mayRunOn))
                .collect(Collectors.toSet());
        List<String> neighbours = new Neighbours(cluster.nodeNames(), Set.of(), sharing).around(own);
        return cluster.nodeNames().stream()
                .filter(node -> own.contains(node) || neighbours.contains(node))
                .toList();
    }

    /** Returns the hosts that answer, their applications, and what a stack in Java has in service on them. */
    Snapshot take(Run run, List<String> nodes) {
        RunScope scope = RunScope.of(run);
        List<Target> targets = scope.leaveOut().remainingTargets(scope.targets(nodes));
        Run sharing = recent.forHosts(run);
        // a host that answers about an application needs no probe of whether it answers
        Set<String> asked = targets.stream().map(Target::node).collect(Collectors.toSet());
        scope.remainingApplications().stream()
                .findFirst()
                .ifPresent(first -> ApplicationInstances.probe(sharing, first, asked::contains));
        // silence alone must not mark a node as off on the pages
        Set<Target> silent = new PresenceProbe(everywhere, inventory, (target, presence) -> {})
                .silentNodes(targets, sharing.runner())
                .keySet();
        List<String> answering = targets.stream()
                .filter(target -> !silent.contains(target))
                .map(Target::node)
                .toList();
        return new Snapshot(List.of(hosts(answering), applications(sharing, scope, answering)), List.of())
                .plus(stackOf(scope.cluster())
                        .filter(any -> !answering.isEmpty())
                        .map(stack -> stack.take(run, answering))
                        .orElse(Snapshot.EMPTY));
    }

    static Services hosts(List<String> answering) {
        return new Services(
                Services.HOST,
                Placement.FIXED,
                "Check the host's power, network and SSH login.",
                answering.stream().map(node -> new Instance(node, node)).toList(),
                Map.of());
    }

    private static Services applications(Run run, RunScope scope, List<String> answering) {
        List<Instance> running = new ArrayList<>();
        Map<String, String> unread = new HashMap<>();
        for (Application application : scope.remainingApplications()) {
            ApplicationInstances copies = ApplicationInstances.probe(run, application, answering::contains);
            copies.running().forEach(node -> running.add(new Instance(application.name(), node)));
            copies.unknown().forEach((target, why) -> unread.put(target.node(), why));
        }
        return new Services(
                APPLICATION,
                Placement.MOVABLE,
                "Find out why the application has stopped, and start it.",
                running,
                unread);
    }
}
