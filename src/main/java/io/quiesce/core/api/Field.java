package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;

@Schema(description = "An input of a form.")
public record Field(
        String key,

        @Schema(description = "The type in the form, such as textfield, number, checkbox or select.")
        String type,

        String label,
        String description,
        boolean required,

        @Schema(description = "The values to choose from. Empty for free input.")
        List<String> options,

        @Schema(description = "The default. Empty if there is none.")
        String initial) {}
