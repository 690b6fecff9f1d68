package io.quiesce.steps.support;

/** An application by its name, and the node on which it ran. */
public record HaltedApplication(String node, String application) {}
