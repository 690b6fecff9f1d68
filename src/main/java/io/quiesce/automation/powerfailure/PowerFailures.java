package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.run.execution.Downtimes;
import io.quiesce.runbooks.release.RunbookVersions;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.springframework.core.retry.RetryPolicy;
import org.springframework.core.retry.RetryTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Starts a shutdown for each cluster that loses its power. An alarm tells all groups whether the shutdown began. */
@Component
public final class PowerFailures {

    private static final int MAX_RETRIES = 10;

    private final ShutdownRuns shutdowns;
    private final BatteryLoop loop;
    private final PowerFailureRows failures;
    private final DelegatedDecisions delegatedDecisions;
    private final PowerAlarms alarms;
    private final TransactionTemplate transaction;
    private final Downtimes downtimes;
    private final Approvals approvals;

    PowerFailures(
            ShutdownRuns shutdowns,
            BatteryLoop loop,
            PowerFailureRows failures,
            DelegatedDecisions delegatedDecisions,
            PowerAlarms alarms,
            TransactionTemplate transaction,
            Downtimes downtimes,
            Approvals approvals) {
        this.shutdowns = shutdowns;
        this.loop = loop;
        this.failures = failures;
        this.delegatedDecisions = delegatedDecisions;
        this.alarms = alarms;
        this.transaction = transaction;
        this.downtimes = downtimes;
        this.approvals = approvals;
    }

    /** Returns the clusters and sites that Quiesce can shut down by itself. */
    public List<String> clusters() {
        return shutdowns.clusters();
    }

    /** Returns the versions of the runbooks that a power failure would use now under this approval. */
    public List<RunbookVersions.InUse> findVersions(Approval approval) {
        return approval.clusters().stream()
                .flatMap(name -> shutdowns.findVersions(name).stream())
                .distinct()
                .toList();
    }

    /** Returns the clusters of the approval's sites that have gained a shutdown which no approval covers. */
    public List<String> findUncovered(Approval approval) {
        return approval.clusters().stream()
                .flatMap(site -> shutdowns.findUncovered(site, approvals.findCovering(site)).stream())
                .toList();
    }

    /** Returns why a granted approval no longer covers all its clusters; empty if it does, or is not yet granted. */
    public Optional<String> whyInvalid(Approval approval) {
        if (approval.approvedBy() == null) {
            return Optional.empty();
        }
        List<String> known = clusters();
        return delegatedDecisions
                .findMissingRole(approval)
                .or(() -> approval.clusters().stream()
                        .filter(cluster -> !known.contains(cluster))
                        .findFirst()
                        .map("Quiesce can no longer shut down %s automatically."::formatted))
                .or(() -> approval.clusters().stream()
                        .flatMap(cluster -> delegatedDecisions.findMissingClusterRight(cluster, approval).stream())
                        .findFirst());
    }

    /**
     * Starts the shutdowns of all these clusters, without waiting for any to finish.
     *
     * @param names the names of the clusters; one that cannot be shut down raises an alarm, and so does an empty list
     * @param person the login that reports the failure
     *
     */
    public List<PowerReportOutcome> reportFailure(Collection<String> names, String person) {
        // first, or a downtime that has just ended would put this report in doubt
        downtimes.catchUp();
        List<String> clusters = distinct(names);

        // sites first, or one of their clusters would take its lock and go down out of order
        return clusters.stream()
                .sorted(Comparator.comparing(name -> !shutdowns.isSite(name)))
                .map(cluster -> report(cluster, person))
                .sorted(Comparator.comparing(outcome -> clusters.indexOf(outcome.cluster())))
                .toList();
    }

    private PowerReportOutcome report(String cluster, String person) {
        despiteLockTimeouts(() -> failures.report(cluster, person));
        PowerFailure failure = failures.find(cluster).orElseThrow();
        if (failure.backAt() != null || clusters().contains(cluster)) {
            return loop.run(cluster, true).orElseGet(() -> refused(failure, "Quiesce is busy. Report again."));
        }
        return refused(
                failure,
                cluster.isEmpty()
                        ? "%s reported it, but named no cluster.".formatted(person)
                        : "This cluster has no shutdown runbook that Quiesce can start.");
    }

    private PowerReportOutcome refused(PowerFailure failure, String why) {
        PowerReportOutcome outcome = new PowerReportOutcome(failure.cluster(), ReportState.refused, "", why, true);
        alarms.announceOutcome(failure, outcome, false);
        return outcome;
    }

    /**
     * Records that the power is back. A plan that still waits is rejected soon. A shutdown that was approved in advance
     * asks before it powers off, once the UPS is known to keep its load.
     *
     * @return the clusters with a shutdown in progress for which a power failure had been reported
     */
    public List<PowerReportOutcome> reportRestored(Collection<String> names, String person, boolean keepsLoad) {
        Map<String, PowerReportOutcome> outcomes = new LinkedHashMap<>();
        String text = PowerAlarms.afterReturn(keepsLoad);
        for (String cluster : distinct(names)) {
            despiteLockTimeouts(() -> transaction.executeWithoutResult(status -> {
                boolean wasOut = failures.markPowerBack(cluster, person, keepsLoad);
                Optional<String> running = shutdowns.running(cluster).filter(run -> wasOut);
                alarms.powerIsBack(cluster, running.isPresent() ? text : "");
                running.ifPresent(run ->
                        outcomes.put(cluster, new PowerReportOutcome(cluster, ReportState.running, run, text, false)));
            }));
        }
        return List.copyOf(outcomes.values());
    }

    /** The start of a shutdown holds the failure's row, on a busy machine for longer than H2 waits for it. */
    private static void despiteLockTimeouts(Runnable write) {
        new RetryTemplate(RetryPolicy.builder()
                        .predicate(TransientErrors::isRace)
                        .maxRetries(MAX_RETRIES)
                        .delay(Duration.ZERO)
                        .build())
                .invoke(write);
    }

    /** A report that names no cluster is filed under the empty name. */
    private static List<String> distinct(Collection<String> names) {
        return names.isEmpty() ? List.of("") : names.stream().distinct().toList();
    }
}
