package io.quiesce.record.transcript;

/**
 * A decision to use force, which waits for a second person to confirm it.
 *
 * @param person who decided
 * @param text the text shown to the second person, as JSON
 */
public record ForcefulDecision(String person, String text) {}
