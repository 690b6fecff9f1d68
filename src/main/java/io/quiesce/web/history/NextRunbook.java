package io.quiesce.web.history;

/**
 * A runbook that can be started now.
 *
 * @param purpose what it does, in one sentence; empty if its diagram says nothing
 */
public record NextRunbook(String key, String name, String purpose) {}
