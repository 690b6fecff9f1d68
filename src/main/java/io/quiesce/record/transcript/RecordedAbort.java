package io.quiesce.record.transcript;

/** Who aborted a run, and why. */
public record RecordedAbort(String person, String reason) {}
