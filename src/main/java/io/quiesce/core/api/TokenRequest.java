package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

public record TokenRequest(
        @Schema(description = "What the token is for. Up to 64 letters, digits, spaces, dots, hyphens and underscores.")
        String name,

        @Schema(description = "The last day on which it works, at most a year from now.", format = "date")
        String until,

        @Schema(description = "A service account; for administrators only. Without it, the token is your own.")
        @Nullable
        String owner) {}
