package io.quiesce.record.transcript;

import java.time.Duration;

/**
 * The event that the entry of a change has got its outcome. A cancelled change has no such event.
 *
 * @param took the time since its launch
 */
public record ChangeEnded(String outcome, Duration took) {}
