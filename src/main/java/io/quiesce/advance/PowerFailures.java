package io.quiesce.advance;

import io.quiesce.runbooks.ForWhoeverAsked;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Starts a shutdown for each cluster that loses its power. An alarm tells all groups whether the shutdown began. */
@Component
public final class PowerFailures {

    private static final Logger log = LoggerFactory.getLogger(PowerFailures.class);

    private final ShutdownRuns shutdowns;
    private final PowerFailureRuns runs;
    private final PowerAlarms alarms;
    private final OnBehalf onBehalf;
    private final TransactionTemplate transaction;

    PowerFailures(
            ShutdownRuns shutdowns,
            PowerFailureRuns runs,
            PowerAlarms alarms,
            OnBehalf onBehalf,
            TransactionTemplate transaction) {
        this.shutdowns = shutdowns;
        this.runs = runs;
        this.alarms = alarms;
        this.onBehalf = onBehalf;
        this.transaction = transaction;
    }

    /**
     * The outcome of a report for one cluster.
     *
     * @param run the id of the run that shuts the cluster down; empty if there is none
     * @param text a sentence for people
     */
    public record PowerReportOutcome(String cluster, String run, String text) {}

    /** Returns the clusters that Quiesce can shut down by itself. */
    public List<String> clusters() {
        return shutdowns.clusters();
    }

    /** Returns why a granted approval no longer covers all its clusters; empty if it does, or is not yet granted. */
    public Optional<String> lacks(Approval approval) {
        if (approval.approvedBy() == null) {
            return Optional.empty();
        }
        List<String> known = clusters();
        return onBehalf.lacks(approval).or(() -> approval.clusters().stream()
                .filter(cluster -> !known.contains(cluster))
                .findFirst()
                .map("Quiesce cannot shut down %s by itself any more."::formatted));
    }

    /**
     * Starts the shutdowns of all these clusters, without waiting for any to finish.
     *
     * @param names the names of the clusters; a cluster that cannot be shut down raises an alarm
     * @param person the login that reports the failure
     * @param isOff tests whether a run ended with its cluster off, and the cluster has been untouched since
     */
    public List<PowerReportOutcome> begin(Collection<String> names, String person, Predicate<String> isOff) {
        List<String> known = clusters();
        return names.stream()
                .distinct()
                .map(name -> known.contains(name)
                        ? begin(name, person, isOff)
                        : blocked(name, person, "Quiesce does not know how to shut this cluster down."))
                .toList();
    }

    /** Handles a report that names no cluster: raises an alarm and shuts nothing down. */
    public PowerReportOutcome withoutClusters(String person) {
        return blocked("", person, "%s reported it, but named no cluster.".formatted(person));
    }

    private PowerReportOutcome begin(String cluster, String person, Predicate<String> isOff) {
        Optional<PowerReportOutcome> onItsWay = joinRunningShutdown(cluster, person);
        if (onItsWay.isPresent()) {
            return onItsWay.get();
        }
        Optional<String> finished = runs.latest(cluster).filter(isOff);
        if (finished.isPresent()) {
            return new PowerReportOutcome(cluster, finished.get(), "The cluster is off already.");
        }
        try {
            String run = onBehalf.ofOperator(person, () -> transaction.execute(status -> start(cluster, person)));
            return new PowerReportOutcome(cluster, Objects.requireNonNull(run), "The shutdown has begun.");
        } catch (RuntimeException e) {
            String why =
                    ForWhoeverAsked.among(e).map(ForWhoeverAsked::getMessage).orElse(e.toString());
            // a concurrent report of the same failure may have started the run
            return joinRunningShutdown(cluster, person).orElseGet(() -> blocked(cluster, person, why));
        }
    }

    private Optional<PowerReportOutcome> joinRunningShutdown(String cluster, String person) {
        Optional<String> run = shutdowns.running(cluster);
        if (run.isEmpty() || shutdowns.isAborted(run.get())) {
            return Optional.empty();
        }
        writeOnce(() -> {
            runs.report(run.get(), cluster, false, person);
            alarms.shutdownIsOnItsWay(run.get(), cluster);
        });
        return Optional.of(new PowerReportOutcome(cluster, run.get(), "A shutdown is on its way already."));
    }

    /** Runs the write in a transaction. Ignores a duplicate key, which means that a concurrent report was faster. */
    private void writeOnce(Runnable write) {
        try {
            transaction.executeWithoutResult(status -> write.run());
        } catch (DuplicateKeyException somebodyWasFaster) {
            log.debug("another report of the same power failure was faster");
        }
    }

    private String start(String cluster, String person) {
        String run = shutdowns.start(cluster, person);
        runs.report(run, cluster, true, person);
        alarms.shutdownBegins(run, cluster);
        return run;
    }

    private PowerReportOutcome blocked(String cluster, String person, String why) {
        log.error("the power of the cluster '{}' fails, and its shutdown cannot begin: {}", cluster, why);
        writeOnce(() -> alarms.shutdownCannotBegin(cluster, person, why));
        return new PowerReportOutcome(cluster, "", why);
    }

    /**
     * Records that the power is back. A plan that still waits is rejected soon; an approved shutdown continues.
     *
     * @return the clusters with a shutdown in progress for which a power failure had been reported
     */
    public List<PowerReportOutcome> back(Collection<String> names, String person) {
        List<PowerReportOutcome> goingOn = new ArrayList<>();
        for (String cluster : new LinkedHashSet<>(names)) {
            shutdowns
                    .running(cluster)
                    .filter(run -> Boolean.TRUE.equals(transaction.execute(status -> back(run, cluster, person))))
                    .ifPresent(run -> goingOn.add(new PowerReportOutcome(cluster, run, PowerAlarms.GOES_ON)));
        }
        return goingOn;
    }

    private boolean back(String run, String cluster, String person) {
        boolean wasAway = runs.back(run, person);
        if (wasAway) {
            alarms.powerIsBack(run, cluster);
        }
        return wasAway;
    }
}
