package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

@Schema(description = "The key facts of a run.")
public record RunEntry(
        String id,
        @Schema(description = "The id of the runbook.") String runbook,
        String runbookName,
        String cluster,

        @Schema(description = "Empty if the run is about the whole cluster.")
        String node,

        String startedBy,
        String reason,

        @Schema(
                description =
                        "The first three are active. With ended, the diagram does not say whether the end is good.")
        RunStatus status,

        Instant started,
        @Nullable Instant ended,

        @Schema(description = "The id of the end event that the run has reached.") @Nullable
        String outcome,

        @Schema(description = "How the run ended, in words.") @Nullable
        String ending) {}
