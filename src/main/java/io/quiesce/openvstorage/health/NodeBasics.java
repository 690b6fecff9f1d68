package io.quiesce.openvstorage.health;

import io.quiesce.command.Reading;
import io.quiesce.openvstorage.node.MountStatus;
import io.quiesce.openvstorage.node.NodeFacts;
import io.quiesce.openvstorage.node.ServiceStatus;
import java.util.Map;

/**
 * The results of the quick probes of a node.
 *
 * @param daemons memcached, nginx and rabbitmq-server, whatever the node's role
 * @param disks the disks of ALBA by the name of their directory, and whether each is mounted
 */
public record NodeBasics(NodeFacts facts, Map<String, Reading<ServiceStatus>> daemons, Map<String, MountStatus> disks) {
    public NodeBasics {
        daemons = Map.copyOf(daemons);
        disks = Map.copyOf(disks);
    }
}
