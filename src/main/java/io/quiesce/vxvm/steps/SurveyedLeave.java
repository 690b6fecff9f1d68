package io.quiesce.vxvm.steps;

import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import io.quiesce.steps.Surveyed;
import io.quiesce.vxvm.LeavePlan;
import java.util.List;

/** The result of the survey before a leave. */
record SurveyedLeave(LeavePlan plan, List<Finding> findings) implements Surveyed {

    SurveyedLeave {
        findings = List.copyOf(findings);
    }

    @Override
    public String cluster() {
        return plan.cluster();
    }

    @Override
    public String hash() {
        return plan.hash();
    }

    @Override
    public List<PlannedAct> acts() {
        return plan.acts();
    }
}
