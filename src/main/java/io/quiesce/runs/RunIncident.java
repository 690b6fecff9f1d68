package io.quiesce.runs;

import java.time.Instant;

record RunIncident(String activity, String kind, String text, Instant since) {}
