package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Schema(description = "A node as it was last seen.")
public record NodeEntry(
        String name,
        @Schema(allowableValues = {"up", "down", "unknown"}) String presence,
        @Nullable Instant seenAt) {}
