package io.quiesce.web.history;

import java.time.Instant;

/** An open incident of the engine, which pages show as a stuck step. */
public record RunIncident(String activity, String kind, String text, Instant since) {}
