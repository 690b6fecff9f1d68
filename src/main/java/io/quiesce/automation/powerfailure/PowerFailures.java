package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.springframework.stereotype.Component;

/** Starts a shutdown for each cluster that loses its power. An alarm tells all groups whether the shutdown began. */
@Component
public final class PowerFailures {

    private final ShutdownRuns shutdowns;
    private final PowerReports reports;
    private final PowerFailureRows failures;
    private final OnBehalf onBehalf;

    PowerFailures(ShutdownRuns shutdowns, PowerReports reports, PowerFailureRows failures, OnBehalf onBehalf) {
        this.shutdowns = shutdowns;
        this.reports = reports;
        this.failures = failures;
        this.onBehalf = onBehalf;
    }

    /** Returns the clusters and sites that Quiesce can shut down by itself. */
    public List<String> clusters() {
        return shutdowns.clusters();
    }

    /** Returns why a granted approval no longer covers all its clusters; empty if it does, or is not yet granted. */
    public Optional<String> lacks(Approval approval) {
        if (approval.approvedBy() == null) {
            return Optional.empty();
        }
        List<String> known = clusters();
        return onBehalf.lacks(approval)
                .or(() -> approval.clusters().stream()
                        .filter(cluster -> !known.contains(cluster))
                        .findFirst()
                        .map("Quiesce cannot shut down %s by itself any more."::formatted))
                .or(() -> approval.clusters().stream()
                        .flatMap(cluster -> onBehalf.lacksFor(cluster, approval).stream())
                        .findFirst());
    }

    /**
     * Starts the shutdowns of all these clusters, without waiting for any to finish.
     *
     * @param names the names of the clusters; one that cannot be shut down raises an alarm, and so does an empty list
     * @param person the login that reports the failure
     * @param mayBeEarlierScript whether the script of earlier releases may have sent the report
     * @param endedWell tests whether a run has ended with its work done
     */
    public List<PowerReportOutcome> begin(
            Collection<String> names, String person, boolean mayBeEarlierScript, Predicate<String> endedWell) {
        List<String> clusters = distinct(names);
        boolean isRetry = mayBeEarlierScript && clusters.stream().allMatch(reports::expectsRetry);
        // sites first, or one of their clusters would take its lock and go down out of order
        List<PowerReportOutcome> outcomes = clusters.stream()
                .sorted(Comparator.comparing(name -> !shutdowns.isSite(name)))
                .map(cluster -> reports.failed(cluster, person, isRetry, endedWell))
                .sorted(Comparator.comparing(outcome -> clusters.indexOf(outcome.cluster())))
                .toList();
        if (mayBeEarlierScript && outcomes.stream().anyMatch(outcome -> outcome.state() == ReportState.refused)) {
            clusters.forEach(failures::refused);
        }
        return outcomes;
    }

    /**
     * Records that the power is back. A plan that still waits is rejected soon; an approved shutdown continues.
     *
     * @return the clusters with a shutdown in progress for which a power failure had been reported
     */
    public List<PowerReportOutcome> back(Collection<String> names, String person) {
        return distinct(names).stream()
                .flatMap(cluster -> reports.back(cluster, person).stream())
                .toList();
    }

    /** A report that names no cluster is filed under the empty name. */
    private static List<String> distinct(Collection<String> names) {
        return names.isEmpty() ? List.of("") : names.stream().distinct().toList();
    }
}
