package io.quiesce.powerfailure;

import io.quiesce.basics.DaemonThreads;
import io.quiesce.command.Target;
import io.quiesce.database.DatabaseTrouble;
import io.quiesce.lease.Leases;
import io.quiesce.lease.Plans;
import io.quiesce.plan.Finding;
import io.quiesce.plan.FindingSeverity;
import io.quiesce.power.PowerState.PowerUnknown;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.camunda.bpm.engine.FormService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Probes BMCs again whose silence alone keeps a plan from being approved in advance. A management network is often slow
 * just after the switch to battery. Once they all answer, a new run with a new plan replaces the waiting one. Nobody
 * accepts the old plan's warnings, and people can answer it at any time until then.
 */
@Component
final class SilentBmcs implements DisposableBean {

    private static final Logger log = LoggerFactory.getLogger(SilentBmcs.class);

    /** The kind under which plans store the finding that a BMC reported no power state. */
    private static final String SILENT_BMC = "controller";

    /** Limits the new runs that a BMC causes by answering only now and then. */
    private static final int MAX_REPLACEMENTS = 3;

    private static final String COMMENT = "The BMCs answer again. Quiesce makes a new plan in a new run.";

    private final PowerFailureRuns runs;
    private final PowerFailureRows failures;
    private final ShutdownRuns shutdowns;
    private final Leases leases;
    private final Plans plans;
    private final Approvals approvals;
    private final NodeProbes probes;
    private final PowerAlarms alarms;
    private final FormService forms;
    private final OnBehalf onBehalf;
    private final TransactionTemplate transaction;
    private final Clock clock;

    /** A silent BMC blocks for seconds, which the shared scheduler must not. */
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("silent-bmcs"));

    private final AtomicBoolean busy = new AtomicBoolean();

    /** The runs in which a BMC refused the login. More tries would only get the account locked. */
    private final Set<String> loginRefused = ConcurrentHashMap.newKeySet();

    private final ShutdownParts parts;

    SilentBmcs(
            PowerFailureRuns runs,
            PowerFailureRows failures,
            ShutdownRuns shutdowns,
            Leases leases,
            Plans plans,
            Approvals approvals,
            NodeProbes probes,
            PowerAlarms alarms,
            FormService forms,
            OnBehalf onBehalf,
            TransactionTemplate transaction,
            Clock clock,
            ShutdownParts parts) {
        this.runs = runs;
        this.failures = failures;
        this.shutdowns = shutdowns;
        this.leases = leases;
        this.plans = plans;
        this.approvals = approvals;
        this.probes = probes;
        this.alarms = alarms;
        this.forms = forms;
        this.onBehalf = onBehalf;
        this.transaction = transaction;
        this.clock = clock;
        this.parts = parts;
    }

    @Scheduled(fixedDelay = 10_000)
    void schedule() {
        if (busy.compareAndSet(false, true)) {
            thread.execute(this::probeAll);
        }
    }

    private void probeAll() {
        try {
            Instant since = Instant.now(clock).minus(ApprovalInAdvance.FRESH);
            for (PowerFailureQuestion question : runs.unansweredPlans(since, MAX_REPLACEMENTS)) {
                leases.ofRunIfAny(question.run()).ifPresent(lease -> probe(question, lease.cluster()));
            }
        } catch (RuntimeException e) {
            if (DatabaseTrouble.of(e).isEmpty()) {
                log.warn("probing silent BMCs failed and is tried again: {}", e.toString());
            }
        } finally {
            busy.set(false);
        }
    }

    private void probe(PowerFailureQuestion question, String cluster) {
        List<Target> silent = plans
                .of(question.run())
                .filter(plan -> plan.lastAgreed().isEmpty())
                .filter(plan -> !onlyObstacles(cluster, plan.findings()).isEmpty())
                .stream()
                // the plan of a site merges its findings, so the nodes come from those of its clusters
                .flatMap(plan -> parts.of(cluster, question.run()).stream())
                .flatMap(
                        part -> onlyObstacles(part.cluster().name(), part.plan().findings()).stream())
                .toList();
        if (silent.isEmpty()
                || loginRefused.contains(question.run())
                || approvals.of(cluster, question.failure()).isEmpty()) {
            return;
        }
        Optional<PowerUnknown> failure = probes.firstBmcFailure(silent, question.run(), question.reportedBy());
        if (failure.filter(PowerUnknown::loginRefused).isPresent()) {
            loginRefused.add(question.run());
        } else if (failure.isEmpty()) {
            onBehalf.ofOperator(
                    question.reportedBy(),
                    () -> transaction.executeWithoutResult(status -> replace(question, cluster)));
        }
    }

    /** Returns the nodes whose BMC was silent; empty if the plan has any other finding that is more than a note. */
    static List<Target> onlyObstacles(String cluster, List<Finding> findings) {
        List<Finding> obstacles = findings.stream()
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .toList();
        return obstacles.stream().allMatch(finding -> SILENT_BMC.equals(finding.kind()))
                ? obstacles.stream()
                        .map(finding -> new Target(cluster, finding.subject()))
                        .toList()
                : List.of();
    }

    /** If the new run cannot start, the rejection is rolled back and the old plan goes on waiting. */
    private void replace(PowerFailureQuestion question, String cluster) {
        if (failures.lockAndIsBack(cluster)) {
            return;
        }
        forms.submitTaskForm(question.task(), Map.of("decision", "reject", "comment", COMMENT));
        String run = shutdowns.start(cluster, question.reportedBy());
        runs.replace(question.run(), run);
        alarms.shutdownBegins(run, cluster);
    }

    @Override
    public void destroy() {
        thread.shutdownNow();
    }
}
