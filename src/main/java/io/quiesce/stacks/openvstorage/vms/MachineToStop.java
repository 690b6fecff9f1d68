package io.quiesce.stacks.openvstorage.vms;

/** A virtual machine to be stopped. */
public record MachineToStop(String node, String name, String state, boolean autostart) {}
