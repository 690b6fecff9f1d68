package io.quiesce.steps;

/** An application by its name, and the node on which it ran. */
record HaltedApplication(String node, String application) {}
