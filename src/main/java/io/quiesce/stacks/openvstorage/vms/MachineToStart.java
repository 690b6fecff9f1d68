package io.quiesce.stacks.openvstorage.vms;

/** A virtual machine, and the node that it ran on. */
public record MachineToStart(String node, String name) {}
