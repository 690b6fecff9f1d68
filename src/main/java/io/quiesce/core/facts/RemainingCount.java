package io.quiesce.core.facts;

import java.time.Instant;

/** How many items of a drain were left at one moment. */
public record RemainingCount(Instant at, long left) {}
