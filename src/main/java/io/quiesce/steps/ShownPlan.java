package io.quiesce.steps;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * A stored plan.
 *
 * @param hash its fingerprint
 * @param view the plan as its form shows it, including the fingerprint
 */
public record ShownPlan(String hash, JsonNode view) {}
