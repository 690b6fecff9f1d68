package io.quiesce.steps.planning;

import com.fasterxml.jackson.databind.JsonNode;

/** The fingerprint of a plan that was just stored, and the view for its form, which includes that fingerprint. */
public record ShownPlan(String hash, JsonNode view) {}
