package io.quiesce.transcript;

/**
 * A forceful decision.
 *
 * @param person who decided
 * @param text the text shown to the second person, as JSON; empty if an earlier release stored none
 */
public record ForcefulDecision(String person, String text) {}
