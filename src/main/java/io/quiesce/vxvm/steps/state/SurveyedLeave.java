package io.quiesce.vxvm.steps.state;

import io.quiesce.plan.Finding;
import io.quiesce.plan.Surveyed;
import io.quiesce.vxvm.plan.LeavePlan;
import java.util.List;

/** The result of the survey before a leave. */
public record SurveyedLeave(LeavePlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    public SurveyedLeave {
        findings = List.copyOf(findings);
    }
}
