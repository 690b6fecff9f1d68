package io.quiesce.web.evidence;

import java.time.Instant;

/**
 * What one step of a series' child has sent to one node, however often it was polled.
 *
 * @param run the child's id
 * @param what the sentence of its script, or else the label of its step
 */
public record ChildChange(String run, Instant at, String node, String what) {}
