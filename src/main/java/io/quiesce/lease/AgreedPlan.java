package io.quiesce.lease;

/**
 * An approved plan.
 *
 * @param body the plan, as JSON
 * @param by the approver
 */
public record AgreedPlan(String body, String by) {}
