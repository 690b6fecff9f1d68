package io.quiesce.web.evidence;

import java.time.Instant;

/** One traversal of a sequence flow. */
public record TakenFlow(String instance, String flow, Instant at) {}
