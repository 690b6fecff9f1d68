package io.quiesce.run.lease;

/** The JSON of an approved plan, and its approver. */
public record AgreedPlan(String body, String by) {}
