package io.quiesce.series;

import java.util.List;

/**
 * What one child run of a series works on: a node, or a batch of nodes.
 *
 * @param name unique in its series: the node's name, or a batch's such as {@code rack a}
 * @param remark why it goes last, such as {@code active MGR}; usually empty
 */
public record Turn(String name, List<String> nodes, String remark) {

    public Turn {
        nodes = List.copyOf(nodes);
        if (nodes.isEmpty()) {
            throw new IllegalArgumentException("the turn '%s' has no node".formatted(name));
        }
    }
}
