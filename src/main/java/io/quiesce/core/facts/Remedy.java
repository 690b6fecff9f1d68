package io.quiesce.core.facts;

import org.jspecify.annotations.Nullable;

/**
 * A runbook that would repair what a check found. Pages offer it; nothing starts it unasked.
 *
 * @param runbook its process id
 * @param node the node to start it for; null if it is about the whole cluster
 */
public record Remedy(String runbook, @Nullable String node) {}
