package io.quiesce.stacks.openvstorage.plan;

/** A node, and the machine id that it must report just before it is switched off. */
public record NodeToPowerOff(String node, String machineId) {}
