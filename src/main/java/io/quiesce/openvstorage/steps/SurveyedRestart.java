package io.quiesce.openvstorage.steps;

import io.quiesce.lease.Lease;
import io.quiesce.openvstorage.RestartPlan;
import io.quiesce.plan.Finding;
import io.quiesce.runbooks.rules.Originals;
import io.quiesce.steps.ApprovedPlan;
import io.quiesce.steps.Surveyed;
import java.util.List;
import java.util.Set;

/** The result of the survey before a restart: the plan, and the findings to read before approving it. */
record SurveyedRestart(RestartPlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    static final String RESTART = "open-vstorage-restart";

    SurveyedRestart {
        findings = List.copyOf(findings);
    }

    /** Returns the keys of the problems from before the shutdown, which are left alone. Only a restart knows any. */
    static Set<String> oldProblems(ApprovedPlan plans, Lease lease) {
        if (!Originals.isOf(lease.runbook(), RESTART)) {
            return Set.of();
        }
        return Set.copyOf(plans.of(lease.rootId(), SurveyedRestart.class).plan().known());
    }
}
