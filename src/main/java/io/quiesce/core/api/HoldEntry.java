package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;

@Schema(description = "Keeps new runs off a cluster until somebody lifts it.")
public record HoldEntry(
        @Schema(description = "The last day for which it was meant, such as 2027-03-31.")
        String until,

        @Schema(description = "Whether that day is over. The hold stays in force.")
        boolean overdue,

        String reason,
        String placedBy,
        Instant placedAt) {}
