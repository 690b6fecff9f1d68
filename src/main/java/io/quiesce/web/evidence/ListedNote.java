package io.quiesce.web.evidence;

import java.time.Instant;

/** A note in a run's timeline. */
public record ListedNote(Instant at, String text) {}
