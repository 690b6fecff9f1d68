package io.quiesce.steps.power;

/**
 * A node that was switched on and is not ready yet, as {@link NodesView} lists it.
 *
 * @param node the node's name, for forms that show an item beside its node
 * @param state the node's state, and what is missing
 * @param answers whether the node answers and is merely not ready yet
 */
public record AwaitedNodeRow(String what, String node, String state, boolean answers) {}
