package io.quiesce.web.export;

import com.fasterxml.jackson.databind.JsonNode;
import org.jspecify.annotations.Nullable;

/** A plan and its hash. {@code approvedBy} is null unless a person approved exactly this plan. */
record ExportedPlan(String hash, @Nullable String approvedBy, JsonNode body) {}
