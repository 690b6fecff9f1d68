package io.quiesce.vxvm;

import java.util.List;
import java.util.Optional;

/**
 * The output of {@code vxclustadm nidmap}: the nodes that this node knows, with their ids.
 *
 * @param entries one for each line; empty when the node is out of the cluster and has no mapping
 */
public record NodeIds(List<MappedNode> entries) {

    public NodeIds {
        entries = List.copyOf(entries);
    }

    public Optional<MappedNode> of(String host) {
        return entries.stream().filter(entry -> entry.host().equals(host)).findFirst();
    }

    List<MappedNode> joined() {
        return entries.stream().filter(MappedNode::isJoined).toList();
    }
}
