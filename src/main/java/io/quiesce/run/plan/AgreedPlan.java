package io.quiesce.run.plan;

/** The JSON of an approved plan, and its approver. */
public record AgreedPlan(String body, String by) {

    public PlanDocument document() {
        return PlanDocument.parse(body);
    }
}
