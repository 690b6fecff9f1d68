package io.quiesce.record.seal.chain;

import java.time.Instant;

/** Identifies a seal. Its hash pins all that this seal and the earlier ones cover. */
public record Stamp(long number, Instant time, String hash) {}
