package io.quiesce.runs;

import java.time.Instant;

record ListedNote(Instant at, String text) {}
