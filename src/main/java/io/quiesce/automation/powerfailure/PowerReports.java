package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerReportOutcome.ReportState;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.steps.support.Sighting;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Acts on the report that one cluster has lost its power, or that it is back. */
@Component
final class PowerReports {

    private static final Logger log = LoggerFactory.getLogger(PowerReports.class);

    private static final String STALE =
            "The power was reported back. This report repeats an earlier one, and starts nothing.";
    private static final String STOPPED = "The shutdown for this power failure was stopped. A repeated report starts no"
            + " other. Start one by hand, or report first that the power is back.";
    private static final String SWITCHED_ON =
            "The cluster was shut down for this power failure, and has been switched on since. A retry starts nothing.";

    private static final String ENDING =
            "The run %s is being ended, which takes about five minutes at most. Then the shutdown begins by itself.";

    private final PowerFailureRows failures;
    private final PowerFailureRuns runs;
    private final ShutdownRuns shutdowns;
    private final NodeProbes probes;
    private final PowerAlarms alarms;
    private final WaitingPlans waiting;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final Preemption preemption;

    PowerReports(
            PowerFailureRows failures,
            PowerFailureRuns runs,
            ShutdownRuns shutdowns,
            NodeProbes probes,
            PowerAlarms alarms,
            WaitingPlans waiting,
            TransactionTemplate transaction,
            Clock clock,
            Preemption preemption) {
        this.failures = failures;
        this.runs = runs;
        this.shutdowns = shutdowns;
        this.probes = probes;
        this.alarms = alarms;
        this.waiting = waiting;
        this.transaction = transaction;
        this.clock = clock;
        this.preemption = preemption;
    }

    /** Whether a report of the script of earlier releases would, at this moment, be its automatic retry. */
    boolean expectsRetry(String cluster) {
        return failures.of(cluster)
                .filter(failure -> failure.expectsRetry(Instant.now(clock)))
                .isPresent();
    }

    /**
     * Starts the cluster's shutdown, unless one is running, the cluster is off, or a person has decided otherwise.
     *
     * @param isRetry whether the report is an automatic retry, which says nothing new about the power
     * @param endedWell tests whether a run has ended with its work done
     */
    PowerReportOutcome failed(String cluster, String person, boolean isRetry, Predicate<String> endedWell) {
        Optional<PowerFailure> over = failures.of(cluster).filter(latest -> latest.backAt() != null);
        if (isRetry && over.isPresent()) {
            return ignored(new PowerReport(cluster, person, over.get().failedAt()), "", STALE);
        }
        PowerReport report =
                new PowerReport(cluster, person, failures.report(cluster).failedAt());
        if (cluster.isEmpty()) {
            return refused(report, "%s reported it, but named no cluster.".formatted(person));
        }
        if (!shutdowns.clusters().contains(cluster)) {
            return refused(report, "Quiesce does not know how to shut this cluster down.");
        }
        return join(report, isRetry)
                .or(() -> shutdowns.ofSite(cluster).map(run -> leaveToSite(run, report, isRetry)))
                .orElseGet(() -> begin(report, isRetry, endedWell));
    }

    /** The site's run may be waiting for a person, who does not know yet that the power is away. */
    private PowerReportOutcome leaveToSite(String run, PowerReport report, boolean isRetry) {
        if (!isRetry) {
            writeOnce(() -> alarms.siteIsOnItsWay(run, report));
        }
        return progress(run, report, "The shutdown of its site is on its way.");
    }

    /** Answers <i>running</i> only if no plan waits for a person. */
    private PowerReportOutcome progress(String run, PowerReport report, String text) {
        Optional<String> cause = waiting.renew(run);
        boolean isApproved = shutdowns.isApproved(run);
        if (cause.isPresent()) {
            return report.outcome(
                    ReportState.refused, shutdowns.running(report.cluster()).orElse(run), cause.get());
        }
        // the last plan was blocked, and the caller must not stop repeating before the new one is known
        return !isApproved
                        && runs.outage(run)
                                .filter(outage -> outage.replacedRuns() > 0)
                                .isPresent()
                ? report.outcome(
                        ReportState.refused, run, "The last plan could not be approved, and is being made again.")
                : report.running(run, text, isApproved);
    }

    /** Handles a report for which no shutdown is in progress. */
    private PowerReportOutcome begin(PowerReport report, boolean isRetry, Predicate<String> endedWell) {
        Optional<String> last = runs.latest(report.cluster())
                .filter(run -> run.belongsTo(report))
                .map(PowerFailureRun::id);
        if (last.isPresent() && !endedWell.test(last.get())) {
            // a concurrent report may have started this run just now
            return join(report, isRetry).orElseGet(() -> ignored(report, last.get(), STOPPED));
        }
        boolean isStale = isRetry && last.isPresent();
        Optional<String> ending = isStale ? Optional.empty() : preemption.clearWay(report);
        // silence counts without a BMC's word only for nodes that were shut down during this very failure
        Optional<PowerReportOutcome> off = ending.isEmpty()
                ? off(report, last.isPresent() ? Sighting::isDown : Sighting::isProvedOff)
                : Optional.empty();
        if (off.isPresent()) {
            return off.get();
        }
        if (isStale) {
            return ignored(report, last.orElseThrow(), SWITCHED_ON);
        }
        // after a shutdown the nodes are on again, so the power has been back, although nobody reported that
        PowerReport current = last.isEmpty()
                ? report
                : new PowerReport(
                        report.cluster(),
                        report.person(),
                        failures.renew(report.cluster()).failedAt());
        return ending.map(run -> refused(current, ENDING.formatted(run))).orElseGet(() -> start(current));
    }

    private Optional<PowerReportOutcome> off(PowerReport report, Predicate<Sighting> test) {
        Optional<String> last = runs.latest(report.cluster()).map(PowerFailureRun::id);
        return probes.all(report.cluster(), test, last, report.person())
                ? Optional.of(report.outcome(ReportState.off, last.orElse(""), "The cluster is off already."))
                : Optional.empty();
    }

    /** Starts the shutdown that has waited for the end of a run, unless one has begun since or the power is back. */
    void resume(YieldingRuns.Yielding ended) {
        String cluster = ended.reported();
        boolean hasBegun =
                shutdowns.running(cluster).or(() -> shutdowns.ofSite(cluster)).isPresent()
                        || runs.latest(cluster)
                                .filter(last -> !last.reportedAt().isBefore(ended.since()))
                                .isPresent();
        failures.of(cluster)
                .filter(failure -> !hasBegun && failure.isOngoing(Instant.now(clock)))
                .map(failure -> new PowerReport(cluster, ended.reportedBy(), failure.failedAt()))
                .filter(report -> preemption.clearWay(report).isEmpty()
                        && off(report, Sighting::isProvedOff).isEmpty())
                .ifPresent(this::start);
    }

    private Optional<PowerReportOutcome> join(PowerReport report, boolean isRetry) {
        Optional<String> running = shutdowns.running(report.cluster()).filter(run -> !shutdowns.isAborted(run));
        return running.filter(run -> isRepetition(run, report, isRetry) || attach(run, report))
                .map(run -> progress(run, report, "A shutdown is on its way already."));
    }

    /** A script that keeps trying must not raise an alarm each time. Its report still keeps the approval fresh. */
    private boolean isRepetition(String run, PowerReport report, boolean isRetry) {
        Optional<PowerFailureRun> known =
                runs.latest(report.cluster()).filter(last -> last.id().equals(run) && last.belongsTo(report));
        boolean isRecent = known.filter(last -> isRecent(last.reportedAt())).isPresent();
        if (isRecent && !isRetry) {
            runs.repeat(run);
        }
        return isRecent || (isRetry && known.isPresent());
    }

    private boolean isRecent(Instant report) {
        return Instant.now(clock).isBefore(report.plus(WaitingPlans.PAUSE));
    }

    /** Records the report for a running shutdown. Returns false if the run has ended in the meantime. */
    private boolean attach(String run, PowerReport report) {
        writeOnce(() -> {
            boolean isBack = failures.lockAndIsBack(report.cluster());
            runs.lock(run);
            if (!isBack && isRunning(run, report)) {
                runs.report(run, report.cluster(), false, report.person());
                alarms.shutdownIsOnItsWay(run, report.cluster());
            }
        });
        return isRunning(run, report);
    }

    private boolean isRunning(String run, PowerReport report) {
        return shutdowns.running(report.cluster()).equals(Optional.of(run));
    }

    private PowerReportOutcome start(PowerReport report) {
        try {
            return Objects.requireNonNull(transaction.execute(status -> startUnlessBack(report)));
        } catch (RuntimeException e) {
            String why = RequestRefused.among(e).map(RequestRefused::getMessage).orElse(e.toString());
            // a concurrent report of the same failure may have started the run
            return join(report, false).orElseGet(() -> refused(report, why));
        }
    }

    /** The power may have come back while the nodes were probed. */
    private PowerReportOutcome startUnlessBack(PowerReport report) {
        if (failures.lockAndIsBack(report.cluster())) {
            return report.outcome(ReportState.ignored, "", "The power was reported back in the meantime.");
        }
        String run = shutdowns.start(report.cluster(), report.person());
        runs.report(run, report.cluster(), true, report.person());
        alarms.shutdownBegins(run, report.cluster());
        return report.outcome(ReportState.started, run, "The shutdown has begun.");
    }

    private PowerReportOutcome ignored(PowerReport report, String run, String why) {
        log.warn("a report of a power failure of the cluster '{}' is ignored: {}", report.cluster(), why);
        writeOnce(() -> alarms.reportIsIgnored(report, run, why));
        return report.outcome(ReportState.ignored, run, why);
    }

    private PowerReportOutcome refused(PowerReport report, String why) {
        log.error("the power of the cluster '{}' fails, and its shutdown cannot begin: {}", report.cluster(), why);
        writeOnce(() -> alarms.shutdownCannotBegin(report, why));
        return report.outcome(ReportState.refused, "", why);
    }

    /** Runs the write in a transaction. Ignores a duplicate key, which means that a concurrent report was faster. */
    private void writeOnce(Runnable write) {
        try {
            transaction.executeWithoutResult(status -> write.run());
        } catch (DuplicateKeyException somebodyWasFaster) {
            log.debug("another report of the same power failure was faster");
        }
    }

    /** Ends the cluster's power failure. Returns an outcome if a shutdown for that failure is still in progress. */
    Optional<PowerReportOutcome> back(String cluster, String person) {
        return Objects.requireNonNull(transaction.execute(status -> {
            failures.back(cluster);
            List<String> affected = runs.back(cluster, person);
            Optional<String> running = shutdowns.running(cluster).filter(affected::contains);
            alarms.powerIsBack(cluster, running.isPresent());
            return running.map(
                    run -> new PowerReportOutcome(cluster, ReportState.running, run, PowerAlarms.GOES_ON, false));
        }));
    }
}
