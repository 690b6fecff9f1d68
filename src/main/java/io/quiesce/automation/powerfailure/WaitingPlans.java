package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.PowerFailureRuns.Outage;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.run.lease.Battery;
import io.quiesce.run.lease.ChildRun;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.run.series.SeriesControl;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.FormService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Finds the plans that keep a shutdown waiting for a person, and has them made afresh. */
@Component
final class WaitingPlans {

    /** A plan is made again at most this often. */
    static final Duration PAUSE = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(WaitingPlans.class);
    private static final int NAMED = 5;
    private static final String COMMENT = "The power is still out. Quiesce makes a new plan in a new run.";

    private final PowerFailureRuns runs;
    private final PowerFailureRows failures;
    private final ShutdownRuns shutdowns;
    private final ApprovalInAdvance rule;
    private final Battery battery;
    private final Leases leases;
    private final Plans plans;
    private final ChildRuns children;
    private final SeriesControl series;
    private final FormService forms;
    private final OnBehalf onBehalf;
    private final TransactionTemplate transaction;
    private final Clock clock;

    WaitingPlans(
            PowerFailureRuns runs,
            PowerFailureRows failures,
            ShutdownRuns shutdowns,
            ApprovalInAdvance rule,
            Battery battery,
            Leases leases,
            Plans plans,
            ChildRuns children,
            SeriesControl series,
            FormService forms,
            OnBehalf onBehalf,
            TransactionTemplate transaction,
            Clock clock) {
        this.runs = runs;
        this.failures = failures;
        this.shutdowns = shutdowns;
        this.rule = rule;
        this.battery = battery;
        this.leases = leases;
        this.plans = plans;
        this.children = children;
        this.series = series;
        this.forms = forms;
        this.onBehalf = onBehalf;
        this.transaction = transaction;
        this.clock = clock;
    }

    /**
     * Plans afresh where that is due, in a shutdown and in the runs of its clusters.
     *
     * @return why the shutdown is held up; empty if no plan waits for a person
     */
    Optional<String> renew(String run) {
        List<String> causes = new ArrayList<>();
        for (OpenTask task : runs.tasksOf(run)) {
            Optional<Lease> lease = leases.ofRunIfAny(task.asker());
            Optional<String> cause = lease.filter(any -> task.key().equals(AnswerInAdvance.APPROVE_PLAN))
                    .flatMap(any -> cause(task));
            if (cause.isPresent()) {
                String next = renew(task, lease.orElseThrow()) ? "is being made again" : "waits for a person";
                causes.add("The plan for %s %s. %s"
                        .formatted(lease.orElseThrow().cluster(), next, cause.get())
                        .strip());
            }
        }
        return causes.isEmpty() ? Optional.empty() : Optional.of(Finding.abridged(String.join(" ", causes)));
    }

    /** With go-on nobody has to repeat the report, which the released UPS script does not once a run has started. */
    void renewUnasked() {
        runs.active(clock.instant().minus(ApprovalInAdvance.FRESH)).stream()
                .filter(battery::goesOn)
                .forEach(this::renew);
    }

    /** Returns empty if the plan is about to be approved in advance. */
    private Optional<String> cause(OpenTask task) {
        List<Finding> blocks = blocks(task);
        if (!blocks.isEmpty()) {
            return Optional.of(Finding.sentences(blocks, NAMED));
        }
        if (runs.outage(task.asker()).isEmpty()) {
            return Optional.of("");
        }
        return transaction.execute(status -> rule.judge(task.asker())) instanceof ApprovalInAdvance.NotCovered refusal
                ? Optional.of(refusal.why())
                : Optional.of("").filter(any -> task.isHandled());
    }

    private List<Finding> blocks(OpenTask task) {
        return plans.of(task.asker()).stream()
                .flatMap(plan -> plan.findings().stream())
                .filter(finding -> finding.severity() == FindingSeverity.BLOCKS)
                .toList();
    }

    private boolean renew(OpenTask task, Lease lease) {
        Optional<Outage> outage = runs.outage(task.asker()).filter(its -> isDue(task, lease, its));
        try {
            return outage.isPresent()
                    && replace(task.asker(), task.id(), outage.get(), COMMENT).isPresent();
        } catch (RuntimeException e) {
            log.warn("the plan of the run {} could not be made again: {}", task.asker(), e.toString());
            return false;
        }
    }

    /** A plan that a person could approve stays, unless two people have chosen go-on and nobody has just made it. */
    private boolean isDue(OpenTask task, Lease lease, Outage outage) {
        if (task.isClaimed()
                || plans.of(task.asker()).flatMap(StoredPlan::lastAgreed).isPresent()) {
            return false;
        }
        boolean goesOn = battery.goesOn(task.asker());
        boolean isBlocked = !blocks(task).isEmpty();
        boolean isOld = !clock.instant().isBefore(lease.takenAt().plus(PAUSE));
        if (outage.begunByIt() || children.of(task.asker()).isPresent()) {
            return isOld
                    && (isBlocked || goesOn)
                    && (outage.begunByIt()
                            || shutdowns.approval(outage.cluster()).isPresent());
        }
        boolean isFromBefore = battery.since(outage.cluster())
                .filter(lease.takenAt()::isBefore)
                .isPresent();
        return shutdowns.approval(outage.cluster()).isPresent()
                && (isFromBefore ? isBlocked || goesOn : isBlocked && isOld);
    }

    /**
     * Rejects a plan, and starts another run in its place. If that cannot start, the old plan goes on waiting.
     *
     * @return the new run, or the site's run that will start it; empty if the power is back
     */
    Optional<String> replace(String run, String task, Outage outage, String comment) {
        return Objects.requireNonNull(transaction.execute(status -> {
            if (failures.lockAndIsBack(outage.cluster())) {
                return Optional.empty();
            }
            answer(task, "reject", outage.reportedBy(), comment);
            Optional<ChildRun> child = children.of(run);
            if (child.isPresent()) {
                series.repeat(child.get());
                return Optional.of(child.get().parentId());
            }
            String next = shutdowns.start(outage.cluster(), outage.reportedBy());
            runs.replace(run, next);
            return Optional.of(next);
        }));
    }

    /** Answers a task under the login that has reported the failure. */
    void answer(String task, String choice, String person, String comment) {
        onBehalf.ofOperator(person, () -> forms.submitTaskForm(task, Map.of("decision", choice, "comment", comment)));
    }
}
