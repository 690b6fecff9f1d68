package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;

public record HoldRequest(
        @Schema(description = "The last day, such as 2027-03-31; at most a year ahead.")
        String until,

        String reason) {}
