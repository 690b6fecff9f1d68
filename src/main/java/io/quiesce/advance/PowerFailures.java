package io.quiesce.advance;

import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.lease.Lease;
import io.quiesce.lease.Leases;
import io.quiesce.notices.Alarm;
import io.quiesce.runbooks.ForWhoeverAsked;
import io.quiesce.runbooks.FurtherFields;
import io.quiesce.runbooks.rules.Originals;
import io.quiesce.transcript.RefusedAttempts;
import io.quiesce.transcript.Transcript;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.camunda.bpm.engine.RuntimeService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Starts a shutdown for each cluster that loses its power. An alarm tells all groups whether the shutdown began. */
@Component
public final class PowerFailures {

    private static final Logger log = LoggerFactory.getLogger(PowerFailures.class);

    private static final String SHUTDOWN = "-shutdown";

    /** A short drain limit, so that people learn early why a shutdown is slow. Reaching the limit forces nothing. */
    private static final String ASK_AFTER = "PT5M";

    private static final String GOES_ON =
            "Quiesce rejects a plan that still waits. A shutdown that was approved goes on: abort it if nobody wants it.";

    private static final int LAST_DECISIONS = 20;

    private final Approvals approvals;
    private final PowerFailureRuns runs;
    private final Inventory inventory;
    private final Leases leases;
    private final Alarm alarm;
    private final RefusedAttempts attempts;
    private final Transcript transcript;
    private final RuntimeService runtime;
    private final Originals runbooks;
    private final FurtherFields further;
    private final OnBehalf onBehalf;
    private final TransactionTemplate transaction;
    private final Clock clock;

    PowerFailures(
            Approvals approvals,
            PowerFailureRuns runs,
            Inventory inventory,
            Leases leases,
            Alarm alarm,
            RefusedAttempts attempts,
            Transcript transcript,
            RuntimeService runtime,
            Originals runbooks,
            FurtherFields further,
            OnBehalf onBehalf,
            PlatformTransactionManager transactions,
            Clock clock) {
        this.approvals = approvals;
        this.runs = runs;
        this.inventory = inventory;
        this.leases = leases;
        this.alarm = alarm;
        this.attempts = attempts;
        this.transcript = transcript;
        this.runtime = runtime;
        this.runbooks = runbooks;
        this.further = further;
        this.onBehalf = onBehalf;
        this.transaction = new TransactionTemplate(transactions);
        this.clock = clock;
    }

    /**
     * The outcome of a report for one cluster.
     *
     * @param run the id of the run that shuts the cluster down; empty if there is none
     * @param text a sentence for people
     */
    public record Begun(String cluster, String run, String text) {}

    /** Returns the clusters with a runbook that shuts them down by a plan and needs only the usual start form. */
    public List<String> clusters() {
        return inventory.clusters().stream()
                .filter(cluster -> runbooks.starts().containsKey(runbook(cluster)))
                .filter(cluster -> !further.areAskedBy(runbook(cluster)))
                .map(Cluster::name)
                .toList();
    }

    private static String runbook(Cluster cluster) {
        return cluster.stack().word() + SHUTDOWN;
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
    public List<Begun> begin(Collection<String> names, String person, Predicate<String> isOff) {
        List<String> known = clusters();
        return names.stream()
                .distinct()
                .map(name -> inventory
                        .cluster(name)
                        .filter(cluster -> known.contains(name))
                        .map(cluster -> begin(cluster, person, isOff))
                        .orElseGet(() -> blocked(name, person, "Quiesce does not know how to shut this cluster down.")))
                .toList();
    }

    /** Handles a report that names no cluster: raises an alarm and shuts nothing down. */
    public Begun withoutClusters(String person) {
        return blocked("", person, "%s reported it, but named no cluster.".formatted(person));
    }

    private Begun begin(Cluster cluster, String person, Predicate<String> isOff) {
        return onItsWay(cluster, person).or(() -> isDone(cluster, isOff)).orElseGet(() -> {
            try {
                String run = onBehalf.ofOperator(person, () -> transaction.execute(status -> start(cluster, person)));
                return new Begun(cluster.name(), Objects.requireNonNull(run), "The shutdown has begun.");
            } catch (RuntimeException e) {
                // a concurrent report of the same failure may have started the run
                return onItsWay(cluster, person)
                        .orElseGet(() -> blocked(
                                cluster.name(),
                                person,
                                ForWhoeverAsked.among(e)
                                        .map(ForWhoeverAsked::getMessage)
                                        .orElse(e.toString())));
            }
        });
    }

    private Optional<Begun> onItsWay(Cluster cluster, String person) {
        return shutdown(cluster)
                .filter(run -> transcript.lastDecisions(run, LAST_DECISIONS).stream()
                        .noneMatch(decision -> decision.choice().equals("abort")))
                .map(run -> {
                    once(() -> {
                        runs.report(run, cluster.name(), false, person);
                        alarm.raise(
                                run + "-" + Instant.now(clock).getEpochSecond(),
                                run,
                                cluster.name(),
                                "The power fails, and a shutdown is on its way",
                                "");
                    });
                    return new Begun(cluster.name(), run, "A shutdown is on its way already.");
                });
    }

    private Optional<String> shutdown(Cluster cluster) {
        return leases.of(cluster.name())
                .filter(lease -> lease.runbook().equals(runbook(cluster)))
                .map(Lease::rootId)
                .filter(run -> runtime.createProcessInstanceQuery()
                                .processInstanceId(run)
                                .count()
                        > 0);
    }

    private Optional<Begun> isDone(Cluster cluster, Predicate<String> isOff) {
        return runs.latest(cluster.name())
                .filter(isOff)
                .map(run -> new Begun(cluster.name(), run, "The cluster is off already."));
    }

    /** Runs the write in a transaction. Ignores a duplicate key, which means that a concurrent report was faster. */
    private void once(Runnable write) {
        try {
            transaction.executeWithoutResult(status -> write.run());
        } catch (DuplicateKeyException somebodyWasFaster) {
            log.debug("another report of the same power failure was faster");
        }
    }

    private String start(Cluster cluster, String person) {
        Map<String, Object> variables = new HashMap<>();
        variables.put("cluster", cluster.name());
        variables.put("reason", "The power fails, as %s reported.".formatted(person));
        variables.put("drainLimit", ASK_AFTER);
        if (approvals.of(cluster.name(), Instant.now(clock)).stream().anyMatch(Approval::backend)) {
            variables.put("powerOffBackend", true);
        }
        String run =
                runtime.startProcessInstanceByKey(runbook(cluster), variables).getId();
        runs.report(run, cluster.name(), true, person);
        alarm.raise(run, run, cluster.name(), "The power fails. Quiesce makes a plan to shut the cluster down", "");
        return run;
    }

    private Begun blocked(String cluster, String person, String why) {
        log.error("the power of the cluster '{}' fails, and its shutdown cannot begin: {}", cluster, why);
        // the same report within the same clock hour raises no second alarm
        String subject = cluster + why + Instant.now(clock).truncatedTo(ChronoUnit.HOURS);
        once(() -> {
            boolean isNews = alarm.raise(
                    UUID.nameUUIDFromBytes(subject.getBytes(StandardCharsets.UTF_8))
                            .toString(),
                    "",
                    cluster,
                    "The power fails, and the shutdown cannot begin",
                    why);
            if (isNews) {
                attempts.keep("", person, (cluster + ": the shutdown cannot begin. " + why).strip());
            }
        });
        return new Begun(cluster, "", why);
    }

    /**
     * Records that the power is back. A plan that still waits is rejected soon; an approved shutdown continues.
     *
     * @return the clusters with a shutdown in progress for which a power failure had been reported
     */
    public List<Begun> back(Collection<String> names, String person) {
        return names.stream()
                .distinct()
                .flatMap(name -> inventory.cluster(name).flatMap(this::shutdown).stream()
                        .filter(run -> Boolean.TRUE.equals(transaction.execute(status -> back(run, name, person))))
                        .map(run -> new Begun(name, run, GOES_ON)))
                .toList();
    }

    private boolean back(String run, String cluster, String person) {
        boolean wasAway = runs.back(run, person);
        if (wasAway) {
            alarm.raise(
                    run + "-back-" + Instant.now(clock).getEpochSecond(), run, cluster, "The power is back", GOES_ON);
        }
        return wasAway;
    }
}
