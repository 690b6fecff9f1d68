package io.quiesce.core.api;

import io.swagger.v3.oas.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

@Schema(description = "A runbook that would repair what a check has found.")
public record Remedy(String runbook, @Nullable String node) {}
