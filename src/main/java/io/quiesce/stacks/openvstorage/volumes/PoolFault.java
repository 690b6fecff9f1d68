package io.quiesce.stacks.openvstorage.volumes;

/** A vPool whose volumes a node could not even list. */
public record PoolFault(String vpool, VolumeState state, String why) {}
