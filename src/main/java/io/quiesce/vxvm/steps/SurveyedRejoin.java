package io.quiesce.vxvm.steps;

import io.quiesce.plan.Finding;
import io.quiesce.steps.Surveyed;
import java.util.List;

/** The result of the survey before a rejoin. */
record SurveyedRejoin(RejoinPlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    static final String REJOIN = "vxvm-rejoin";

    SurveyedRejoin {
        findings = List.copyOf(findings);
    }
}
