package io.quiesce.core.facts;

import java.time.Instant;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * Whether a runbook's plan could be approved today, according to its last scheduled plan-only run.
 *
 * @param node the node that the runbook was asked about; empty for the whole cluster
 * @param reason the most severe finding, or why no plan could be made; empty if the answer is {@code READY}
 * @param runId empty if the run could not be started
 * @param lastReadyAt null if the runbook has never been ready
 * @param lastRunSeconds how long the last real run that ended well took, from its approval on; null if there is none
 */
public record Readiness(
        String cluster,
        String runbook,
        String node,
        Answer answer,
        String reason,
        String runId,
        Instant checkedAt,
        @Nullable Instant lastReadyAt,
        @Nullable Long lastRunSeconds) {

    /** What the plan says. */
    public enum Answer {
        READY("PlanReady", "ready"),
        WARNINGS("PlanHasWarnings", "ready, with warnings"),
        BLOCKED("PlanBlocked", "blocked"),
        UNKNOWN("PlanUnknown", "unknown");

        private final String outcome;
        private final String label;

        Answer(String outcome, String label) {
            this.outcome = outcome;
            this.label = label;
        }

        /** Returns the answer of a plan with these findings. */
        public static Answer of(Collection<Finding> findings) {
            return switch (findings.stream()
                    .sorted()
                    .findFirst()
                    .map(Finding::severity)
                    .orElse(FindingSeverity.INFORMS)) {
                case BLOCKS -> BLOCKED;
                case NEEDS_CONSENT -> WARNINGS;
                case INFORMS -> READY;
            };
        }

        /** The {@code outcome} of a plan-only run that ends with this answer. */
        public String outcome() {
            return outcome;
        }

        public String label() {
            return label;
        }
    }
}
