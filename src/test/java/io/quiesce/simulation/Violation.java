package io.quiesce.simulation;

/**
 * What the judge has found.
 *
 * @param kind a few words without names, by which failures are grouped
 */
record Violation(String kind, String detail) {}
