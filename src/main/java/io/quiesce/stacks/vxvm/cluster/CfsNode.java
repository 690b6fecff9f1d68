package io.quiesce.stacks.vxvm.cluster;

/**
 * One node in the output of {@code cfscluster status}.
 *
 * @param host its name as VCS knows it
 * @param manager whether its cluster manager, VCS, runs
 * @param cvm whether CVM runs on it
 */
public record CfsNode(String host, boolean manager, boolean cvm) {}
