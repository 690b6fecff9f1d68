package io.quiesce.steps;

import io.quiesce.basics.Durations;
import io.quiesce.lease.Lease;
import java.time.Duration;
import java.util.List;

/** The plan of a diagram as its form shows it: bounded, in plain words. {@link ApprovedPlan} adds its steps. */
record DrawnView(String title, String reason, String startedBy, String drainLimit, List<ShownFinding> findings) {

    private static final int MOST_ROWS = 200;

    /** @param runbook the display name of the runbook */
    static DrawnView of(Lease lease, String runbook, SurveyedDiagram plan) {
        return new DrawnView(
                "%s, %s".formatted(runbook, plan.cluster()),
                lease.reason(),
                lease.person(),
                Durations.text(Duration.parse(lease.setting("drainLimit"))),
                plan.findings().stream().limit(MOST_ROWS).map(ShownFinding::of).toList());
    }
}
