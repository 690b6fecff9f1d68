package io.quiesce.openvstorage.steps;

import io.quiesce.openvstorage.RestartPlan;
import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import io.quiesce.steps.Surveyed;
import java.util.List;

/** The result of the survey before a restart: the plan, and the findings to read before approving it. */
record SurveyedRestart(RestartPlan plan, List<Finding> findings) implements Surveyed {

    SurveyedRestart {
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
