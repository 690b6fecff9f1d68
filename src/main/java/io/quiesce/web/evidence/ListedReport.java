package io.quiesce.web.evidence;

import java.time.Instant;

/** A bug report, by its number in the run. */
public record ListedReport(int number, Instant at, String title) {}
