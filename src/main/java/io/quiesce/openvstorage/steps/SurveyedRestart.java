package io.quiesce.openvstorage.steps;

import io.quiesce.openvstorage.RestartPlan;
import io.quiesce.plan.Finding;
import io.quiesce.steps.Surveyed;
import java.util.List;

/** The result of the survey before a restart: the plan, and the findings to read before approving it. */
record SurveyedRestart(RestartPlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    SurveyedRestart {
        findings = List.copyOf(findings);
    }
}
