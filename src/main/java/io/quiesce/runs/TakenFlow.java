package io.quiesce.runs;

import java.time.Instant;

/** A sequence flow, each time that it was taken. */
record TakenFlow(String instance, String flow, Instant at) {}
