package io.quiesce.web.evidence;

/** A person's decision in the child {@code run} of a series. */
public record ChildDecision(String run, ListedDecision decision) {}
