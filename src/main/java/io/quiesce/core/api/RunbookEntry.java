package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

@Schema(description = "A runbook that can be started on a cluster.")
public record RunbookEntry(
        String id,
        String name,
        String purpose,

        @Schema(description = "Whether it makes a plan, and so can be started with planOnly.")
        boolean hasPlan,

        @Schema(description = "Its start variables. Null if its form needs Tasklist.") @Nullable
        List<Field> variables) {}
