package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.Map;
import org.jspecify.annotations.Nullable;

public record AnswerRequest(
        @Schema(description = "The value of one of the question's choices. Leave it out only if there are none.")
        @Nullable
        String decision,

        @Nullable String comment,

        @Schema(description = "The hash of the plan that you have read. Required if the question has a planHash.")
        @Nullable
        String planHash,

        @Schema(description = "The question's further fields. Numbers and booleans may be given as text.") @Nullable
        Map<String, Object> fields) {}
