package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.ProblemSubject;
import io.quiesce.stacks.openvstorage.health.SubjectKind;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.Layer;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether a node has booted far enough for the next one to be switched on. Waiting for full health would never
 * end, because the first master's watchers and RabbitMQ wait for the other masters. Issue 2199 of
 * openvstorage/framework shows such a master. Pure.
 */
public final class BootReadiness {

    private BootReadiness() {}

    /**
     * Returns why a backend node is not ready; empty once its disks are mounted. Its services may wait for the masters.
     *
     * @param known the keys of the problems that existed before the shutdown, such as a dead disk
     */
    public static Optional<String> obstacleOfBackend(String node, NodeBasics basics, Set<String> known) {
        String missing = basics.disks().keySet().stream()
                .sorted()
                .filter(disk -> basics.disks().get(disk) != MountStatus.MOUNTED)
                .filter(disk -> !known.contains(node + "/" + new ProblemSubject(SubjectKind.DISK, disk)))
                .collect(Collectors.joining(", "));
        return missing.isEmpty() ? Optional.empty() : Optional.of("not mounted under /mnt/alba-asd: " + missing);
    }

    /** Returns why a master is not ready, or empty. One running Arakoon process is enough, even without a leader. */
    public static Optional<String> obstacleOfMaster(NodeBasics basics) {
        List<ServiceUnit> arakoon = basics.facts().services().stream()
                .filter(service -> service.name().startsWith(Arakoon.UNIT))
                .toList();
        if (arakoon.isEmpty() || arakoon.stream().anyMatch(ServiceUnit::running)) {
            return Optional.empty();
        }
        return Optional.of(arakoon.stream()
                .map(service -> service.name() + " is " + service.state())
                .collect(Collectors.joining(", ")));
    }

    /** Returns the ALBA services that do not run on a backend node yet. Meaningful once the masters are up. */
    public static List<String> stoppedAlbaServices(NodeFacts facts) {
        return facts.services().stream()
                .filter(service -> Layer.of(service.name()) == Layer.BACKEND && !service.running())
                .map(ServiceUnit::name)
                .sorted()
                .toList();
    }
}
