package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;

@Schema(description = "Why a request was refused.")
public record Refusal(
        @Schema(description = "The HTTP status in one word, such as NotFound.")
        String type,

        String message) {}
