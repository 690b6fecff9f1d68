package io.quiesce.transcript;

import java.time.Instant;

/** One decision, without what was shown. */
public record RecordedDecision(Instant at, String task, String person, String choice, String comment) {}
