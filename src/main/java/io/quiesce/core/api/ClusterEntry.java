package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(description = "The last known state of a cluster.")
public record ClusterEntry(
        String cluster,
        String stack,

        @Schema(allowableValues = {"serves-data", "degraded", "serves-no-data", "unknown"})
        String state,

        @Schema(description = "Whether it is down because it was shut down as planned.")
        boolean off,

        @Schema(description = "The sentence of the worst check. Empty if all are OK.")
        String reason,

        @Schema(description = "When the state was checked. Null if never.") @Nullable
        Instant checkedAt,

        @Schema(description = "When the state was last not unknown.") @Nullable
        Instant lastAnswerAt,

        @Schema(description = "Whether a status check is running.")
        boolean checking,

        @Nullable Remedy remedy,
        List<Check> checks,

        @Schema(description = "What people must know before the next step.")
        List<String> warnings,

        List<NodeEntry> nodes,

        @Schema(description = "The nodes that need a reboot, by the inventory's needed line.")
        List<String> needReboot,

        @Schema(description = "The run that holds the cluster lock.") @Nullable
        String heldBy,

        @Nullable HoldEntry hold,

        @Nullable NextWindow nextWindow) {}
