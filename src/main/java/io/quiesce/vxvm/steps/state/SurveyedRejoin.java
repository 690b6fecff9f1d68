package io.quiesce.vxvm.steps.state;

import io.quiesce.plan.Finding;
import io.quiesce.plan.Surveyed;
import java.util.List;

/** The result of the survey before a rejoin. */
public record SurveyedRejoin(RejoinPlan plan, List<Finding> findings) implements Surveyed.WithPlan {

    public static final String REJOIN = "vxvm-rejoin";

    public SurveyedRejoin {
        findings = List.copyOf(findings);
    }
}
