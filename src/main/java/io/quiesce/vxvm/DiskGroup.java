package io.quiesce.vxvm;

/**
 * One line of {@code vxdg list}: a disk group, whether it is shared, and whether the node can use it.
 *
 * @param shared also true for every disabled group. A shared group shows only as "disabled" on a node whose vxconfigd
 *     has lost the master.
 */
public record DiskGroup(String name, boolean enabled, boolean shared) {}
