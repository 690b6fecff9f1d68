package io.quiesce.stacks.vxvm.plan;

/**
 * A CFS primary that moves.
 *
 * @param toNode a node that has the file system mounted, as far as VCS can tell, by its name in the inventory
 */
public record PrimaryMove(String point, String toNode) {}
