package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Schema(description = "The next maintenance window of the inventory's schedule.")
public record NextWindow(
        String runbook,
        String reason,
        Instant from,

        @Schema(description = "No host begins after this time.")
        Instant until,

        @Schema(description = "Its run, from the time at which the approval is asked for.") @Nullable
        String run) {}
