package io.quiesce.openvstorage.steps.state;

import io.quiesce.lease.Lease;
import io.quiesce.openvstorage.restart.RestartPlan;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.rules.model.Originals;
import io.quiesce.steps.plan.ApprovedPlan;
import io.quiesce.steps.plan.Surveyed;
import java.util.List;
import java.util.Set;

/** The result of the survey before a restart: the plan, and the findings to read before approving it. */
public record SurveyedRestart(RestartPlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    public static final String RESTART = "open-vstorage-restart";

    public SurveyedRestart {
        findings = List.copyOf(findings);
    }

    /** Returns the keys of the problems from before the shutdown, which are left alone. Only a restart knows any. */
    public static Set<String> oldProblems(ApprovedPlan plans, Lease lease) {
        if (!Originals.isOf(lease.runbook(), RESTART)) {
            return Set.of();
        }
        return Set.copyOf(plans.of(lease.runId(), SurveyedRestart.class).plan().known());
    }
}
