package io.quiesce.lease;

/**
 * The plan that was approved for a child as a part of its parent's plan.
 *
 * @param runId the plan-only run that made it
 * @param hash its fingerprint, which the parent's fingerprint covers
 */
public record PlannedChild(String runId, String hash) {}
