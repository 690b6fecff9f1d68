package io.quiesce.runs.history;

import java.time.Instant;

public record RunIncident(String activity, String kind, String text, Instant since) {}
