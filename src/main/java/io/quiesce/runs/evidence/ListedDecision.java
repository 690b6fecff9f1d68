package io.quiesce.runs.evidence;

import java.time.Instant;

/** A person's answer. Clients use {@code no} to fetch the data that the task showed. */
public record ListedDecision(
        long no, Instant at, String task, String taskName, String person, String choice, String comment) {}
