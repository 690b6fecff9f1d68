package io.quiesce.web.evidence;

import java.time.Instant;

public record ListedNote(Instant at, String text) {}
