package io.quiesce.record.transcript;

import java.time.Instant;

/** A person's answer to a question, without the data that the form showed. */
public record RecordedDecision(Instant at, String task, String person, String choice, String comment) {}
