package io.quiesce.automation.powerfailure;

import io.quiesce.core.basics.DaemonThreads;
import io.quiesce.core.command.Target;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.facts.Finding;
import io.quiesce.remote.power.PowerState.PowerUnknown;
import io.quiesce.run.lease.ChildRun;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.steps.children.SiteCode;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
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
    private final Leases leases;
    private final Plans plans;
    private final Approvals approvals;
    private final NodeProbes probes;
    private final PowerAlarms alarms;
    private final TransactionTemplate transaction;
    private final Clock clock;
    private final ChildRuns children;
    private final WaitingPlans waiting;

    /** A silent BMC blocks for seconds, which the shared scheduler must not. */
    private final ExecutorService thread = Executors.newSingleThreadExecutor(DaemonThreads.named("silent-bmcs"));

    private final AtomicBoolean busy = new AtomicBoolean();

    /** The runs in which a BMC refused the login. More tries would only get the account locked. */
    private final Set<String> loginRefused = ConcurrentHashMap.newKeySet();

    SilentBmcs(
            PowerFailureRuns runs,
            Leases leases,
            Plans plans,
            Approvals approvals,
            NodeProbes probes,
            PowerAlarms alarms,
            TransactionTemplate transaction,
            Clock clock,
            ChildRuns children,
            WaitingPlans waiting) {
        this.runs = runs;
        this.leases = leases;
        this.plans = plans;
        this.approvals = approvals;
        this.probes = probes;
        this.alarms = alarms;
        this.transaction = transaction;
        this.clock = clock;
        this.children = children;
        this.waiting = waiting;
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
                .flatMap(plan -> plansOf(cluster, question.run()).entrySet().stream())
                .flatMap(part -> onlyObstacles(part.getKey(), part.getValue().findings()).stream())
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
            transaction.executeWithoutResult(status -> runs.outage(question.run())
                    .flatMap(outage -> waiting.replace(question.run(), question.task(), outage, COMMENT))
                    .ifPresent(run -> alarms.shutdownBegins(run, cluster)));
        }
    }

    /** Returns the nodes whose BMC was silent; empty if the plan has any other finding that is more than a note. */
    static List<Target> onlyObstacles(String cluster, List<Finding> findings) {
        List<Finding> obstacles = findings.stream()
                .filter(finding ->
                        finding.countsOnBattery() && !SiteCode.STAYS_ON.id().equals(finding.code()))
                .toList();
        return obstacles.stream().allMatch(finding -> SILENT_BMC.equals(finding.kind()))
                ? obstacles.stream()
                        .map(finding -> new Target(cluster, finding.subject()))
                        .toList()
                : List.of();
    }

    /** Returns the plan of a cluster's run, or those of a site's clusters, by the name of the cluster. */
    private Map<String, StoredPlan> plansOf(String cluster, String run) {
        Map<String, StoredPlan> found = new TreeMap<>();
        children.ofParent(run).stream().filter(ChildRun::planOnly).forEach(child -> plans.of(child.id())
                .ifPresent(plan -> found.put(child.cluster(), plan)));
        return found.isEmpty() ? Map.of(cluster, plans.of(run).orElseThrow()) : found;
    }

    @Override
    public void destroy() {
        thread.shutdownNow();
    }
}
