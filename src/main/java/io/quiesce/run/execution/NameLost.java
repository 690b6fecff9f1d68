package io.quiesce.run.execution;

/**
 * Published when another engine has taken this engine's name. This engine stops working and must shut down.
 *
 * @param sentence the reason, for the log
 */
public record NameLost(String sentence) {}
