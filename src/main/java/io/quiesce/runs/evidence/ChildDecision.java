package io.quiesce.runs.evidence;

/** A person's decision in the child {@code run} of a series. */
public record ChildDecision(String run, ListedDecision decision) {}
