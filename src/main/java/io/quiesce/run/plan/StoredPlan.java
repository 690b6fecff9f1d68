package io.quiesce.run.plan;

import io.quiesce.core.facts.Finding;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The current plan of a run.
 *
 * @param hash the plan's fingerprint
 * @param body the plan, as JSON
 * @param madeAt when its pre-flight checks ended
 * @param survey the bean name of the step that made the plan; null in format 1
 * @param approvedBy the approver; null until the plan is approved
 * @param before the last plan approved before this one was made; null if there is none
 */
public record StoredPlan(
        String runId,
        String hash,
        String body,
        Instant madeAt,
        @Nullable String survey,
        @Nullable String approvedBy,
        @Nullable AgreedPlan before) {

    public PlanDocument document() {
        return PlanDocument.parse(body);
    }

    public List<Finding> findings() {
        return document().findings();
    }

    /** The last plan that a person agreed to: this one, or one that it has replaced. */
    public Optional<AgreedPlan> lastAgreed() {
        return approvedBy == null ? Optional.ofNullable(before) : Optional.of(new AgreedPlan(body, approvedBy));
    }
}
