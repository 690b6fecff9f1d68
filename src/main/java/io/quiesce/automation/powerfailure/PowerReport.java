package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import java.time.Instant;

/**
 * A report that a cluster has lost its power.
 *
 * @param cluster empty if the report named none
 * @param person the login that sent it
 * @param failedAt when this failure was first reported
 */
record PowerReport(String cluster, String person, Instant failedAt) {

    PowerReportOutcome outcome(ReportState state, String run, String text) {
        return new PowerReportOutcome(
                cluster, state, run, text, state == ReportState.refused || state == ReportState.started);
    }

    PowerReportOutcome running(String run, String text, boolean isApproved) {
        return new PowerReportOutcome(cluster, ReportState.running, run, text, !isApproved);
    }
}
