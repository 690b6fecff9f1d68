package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.time.Instant;

/** What a person decided, as a run's log lists it. */
public record RunDecision(
        @Schema(description = "Its number among all decisions.")
        long no,

        Instant at,

        @Schema(description = "The node, batch or cluster of the child that asked; empty for the run itself.")
        String turn,

        String person,
        String choice,
        String question,
        String comment) {}
