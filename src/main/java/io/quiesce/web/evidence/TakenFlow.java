package io.quiesce.web.evidence;

import java.time.Instant;

/** A sequence flow, each time that it was taken. */
public record TakenFlow(String instance, String flow, Instant at) {}
