package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(description = "The result of one check.")
public record Check(
        String name,
        String subject,

        @Schema(allowableValues = {"ok", "warning", "unknown", "critical"})
        String status,

        String sentence,

        @Schema(description = "Since when it has not been OK. Null if it is OK, and in a plan.") @Nullable
        Instant since,

        List<Item> objects,
        List<Item> nodes,
        @Nullable Remedy remedy,
        @Nullable String advice,
        String output) {

    public record Item(String name, String detail) {}
}
