package io.quiesce.transcript;

public record RecordedAbort(String person, String reason) {}
