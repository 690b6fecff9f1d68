package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

@Schema(description = "If hasNext is true, ask again for the changes after the last of these.")
public record ChangePage(
        List<RunChange> changes,
        boolean hasNext,

        @Schema(description = "All decisions so far, the oldest first. Each page repeats them.")
        List<RunDecision> decisions) {}
