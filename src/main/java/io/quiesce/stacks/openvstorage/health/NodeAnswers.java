package io.quiesce.stacks.openvstorage.health;

import io.quiesce.core.command.Reading;
import io.quiesce.stacks.openvstorage.node.MemberState;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.QueueSample;
import io.quiesce.stacks.openvstorage.node.RabbitState;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import java.util.Map;
import java.util.Optional;

/**
 * The answers of one node in a health check. A part is empty if it does not apply to the node. A part that applies but
 * got no answer holds a {@code NotRead}.
 *
 * @param basics the node's identity, role, services, clock, disks and mounts
 * @param queues on a master, the first sample of the queues
 * @param rabbit on a master, its view of the RabbitMQ cluster
 * @param arakoon on a node with Arakoon members, their states by cluster name
 * @param volumes on a node that serves a vPool, the volumes it sees
 */
public record NodeAnswers(
        Reading<NodeBasics> basics,
        Optional<Reading<QueueSample>> queues,
        Optional<Reading<RabbitState>> rabbit,
        Optional<Reading<Map<String, MemberState>>> arakoon,
        Optional<Reading<VolumeReport>> volumes) {

    /** Returns the node's facts; empty if they could not be read. */
    public Optional<NodeFacts> facts() {
        return basics.asOptional().map(NodeBasics::facts);
    }
}
