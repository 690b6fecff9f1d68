package io.quiesce.runs;

import java.time.Instant;

/** A bug report, by its number in the run. */
record ListedReport(int number, Instant at, String title) {}
