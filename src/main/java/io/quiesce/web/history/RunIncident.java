package io.quiesce.web.history;

import java.time.Instant;

public record RunIncident(String activity, String kind, String text, Instant since) {}
