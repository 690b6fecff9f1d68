package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.openvstorage.node.MountStatus;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.ServiceStatus;
import java.util.Map;
import java.util.Optional;

/**
 * The results of the quick probes of a node.
 *
 * @param daemons memcached and nginx, whatever the node's role
 * @param disks the disks of ALBA by the name of their directory, and whether each is mounted
 */
public record NodeBasics(NodeFacts facts, Map<String, Reading<ServiceStatus>> daemons, Map<String, MountStatus> disks) {
    static final String DISKS = "disks";

    public NodeBasics {
        daemons = Map.copyOf(daemons);
        disks = Map.copyOf(disks);
    }

    public Optional<String> whyDisksAreUnreadable() {
        return Optional.ofNullable(facts.unreadable().get(DISKS));
    }
}
