package io.quiesce.vxvm.steps;

import io.quiesce.plan.Finding;
import io.quiesce.steps.Surveyed;
import io.quiesce.vxvm.LeavePlan;
import java.util.List;

/** The result of the survey before a leave. */
record SurveyedLeave(LeavePlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    SurveyedLeave {
        findings = List.copyOf(findings);
    }
}
