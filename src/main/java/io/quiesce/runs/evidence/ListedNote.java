package io.quiesce.runs.evidence;

import java.time.Instant;

public record ListedNote(Instant at, String text) {}
