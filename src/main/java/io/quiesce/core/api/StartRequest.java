package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

public record StartRequest(
        @Schema(description = "The id of the runbook.") String runbook,

        @Schema(description = "The name of a cluster or a site.")
        String cluster,

        @Schema(description = "Start variables, such as reason and node. Numbers and booleans may be given as text.")
        @Nullable
        Map<String, Object> variables,

        @Schema(description = "Only make the plan: change nothing, and take no lock.") @Nullable
        Boolean planOnly) {}
