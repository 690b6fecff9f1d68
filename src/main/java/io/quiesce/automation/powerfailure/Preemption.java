package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.YieldingRuns.Yielding;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.decisions.Decision;
import io.quiesce.run.lease.Battery;
import io.quiesce.run.lease.ChildRun;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.plan.Plans;
import io.quiesce.run.plan.StoredPlan;
import io.quiesce.runbooks.RunAborts;
import io.quiesce.runbooks.deploy.DeployedDiagram;
import io.quiesce.steps.disruption.RefusedNodes;
import io.quiesce.steps.support.DrawnDisruption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Ends the maintenance that is in the way of a shutdown which is approved in advance. Safe to repeat, on any engine. */
@Component
final class Preemption {

    private static final Logger log = LoggerFactory.getLogger(Preemption.class);

    private static final String RESOLVE_FAILURE = "Task_ResolveFailure";

    private final YieldingRuns yielding;
    private final ShutdownRuns shutdowns;
    private final PowerFailureRuns runs;
    private final Battery battery;
    private final Leases leases;
    private final Plans plans;
    private final ChildRuns children;
    private final RefusedNodes refused;
    private final DeployedDiagram diagrams;
    private final Transcript transcript;
    private final AuditLog audit;
    private final RunAborts aborts;
    private final WaitingPlans waiting;
    private final TransactionTemplate transaction;
    private final Clock clock;

    Preemption(
            YieldingRuns yielding,
            ShutdownRuns shutdowns,
            PowerFailureRuns runs,
            Battery battery,
            Leases leases,
            Plans plans,
            ChildRuns children,
            RefusedNodes refused,
            DeployedDiagram diagrams,
            Transcript transcript,
            AuditLog audit,
            RunAborts aborts,
            WaitingPlans waiting,
            TransactionTemplate transaction,
            Clock clock) {
        this.yielding = yielding;
        this.shutdowns = shutdowns;
        this.runs = runs;
        this.battery = battery;
        this.leases = leases;
        this.plans = plans;
        this.children = children;
        this.refused = refused;
        this.diagrams = diagrams;
        this.transcript = transcript;
        this.audit = audit;
        this.aborts = aborts;
        this.waiting = waiting;
        this.transaction = transaction;
        this.clock = clock;
    }

    /**
     * Begins to end each run that holds what the shutdown needs. A site does not wait for its clusters.
     *
     * @return the run that still holds the reported cluster or site itself, and is being ended
     */
    Optional<String> clearWay(PowerReport report) {
        if (shutdowns.approval(report.cluster()).isEmpty()) {
            return Optional.empty();
        }
        shutdowns.locksInTheWay(report.cluster()).forEach(run -> mark(run, report));
        yielding.all().stream()
                .filter(each -> each.reported().equals(report.cluster()))
                .forEach(this::advance);
        return leases.of(report.cluster()).map(Lease::runId).filter(yielding::contains);
    }

    private void mark(String run, PowerReport report) {
        if (yielding.contains(run)) {
            return;
        }
        try {
            transaction.executeWithoutResult(status -> {
                yielding.add(run, report);
                leases.stopLending(run);
                String text = reason(report.cluster(), report.person()) + " No further node, patch or reboot is begun.";
                Stream.concat(Stream.of(run), children.activeIds(run).stream())
                        .forEach(each -> transcript.note(each, report.person(), text));
            });
        } catch (DuplicateKeyException concurrentReport) {
            log.debug("another report is ending the run {}", run);
        }
    }

    /** Takes the next step towards the end of a run, and returns whether it holds no lock any more. */
    boolean advance(Yielding each) {
        try {
            if (leases.runExists(each.run()) && !shutdowns.isAborted(each.run())) {
                end(each);
            }
        } catch (RuntimeException moved) {
            log.warn(
                    "the run {} could not be ended for a power failure, which is tried again: {}",
                    each.run(),
                    moved.toString());
        }
        List<String> locked = Stream.concat(
                        Stream.of(each.run()),
                        children.ofParent(each.run()).stream().map(ChildRun::id))
                .filter(run -> leases.ofRunIfAny(run).isPresent())
                .toList();
        locked.stream()
                .filter(run -> leases.isEffectUnknown(run) && !leases.runExists(run) && isUrgent(each))
                .forEach(run -> release(run, each));
        return locked.stream()
                .noneMatch(run ->
                        leases.ofRunIfAny(run).isPresent() && (leases.runExists(run) || !leases.isEffectUnknown(run)));
    }

    private void end(Yielding each) {
        List<OpenTask> tasks = runs.tasksOf(each.run());
        Optional<OpenTask> plan = tasks.stream()
                .filter(task -> task.asker().equals(each.run()) && task.key().equals(AnswerInAdvance.APPROVE_PLAN))
                .findFirst();
        if (plan.isPresent()
                && plans.of(each.run()).map(StoredPlan::approvedBy).isEmpty()
                && answers(plan.get(), "reject", each)) {
            return;
        }
        List<String> working = children.activeIds(each.run());
        boolean isOver = true;
        for (String run : working.isEmpty() ? List.of(each.run()) : working) {
            List<OpenTask> own =
                    tasks.stream().filter(task -> task.asker().equals(run)).toList();
            Yield verdict = Yield.of(worker(run, own), Duration.between(each.since(), clock.instant()), isUrgent(each));
            isOver &= verdict == Yield.END || (verdict == Yield.SKIP && !answers(own.get(0), Decision.SKIP, each));
        }
        if (isOver) {
            aborts.tryToAbort(each.run(), each.reportedBy(), reason(each.reported(), each.reportedBy()));
        }
    }

    /** Returns false if the question stays open because it does not take this answer. The run is aborted then. */
    private boolean answers(OpenTask task, String choice, Yielding each) {
        try {
            waiting.answer(task.id(), choice, each.reportedBy(), reason(each.reported(), each.reportedBy()));
            return true;
        } catch (RuntimeException problem) {
            RequestRefused refusal = RequestRefused.among(problem).orElseThrow(() -> problem);
            log.info("the run {} does not take the answer {}: {}", task.asker(), choice, refusal.getMessage());
            // a person or another engine may have answered first
            return runs.tasksOf(each.run()).stream().noneMatch(open -> open.id().equals(task.id()));
        }
    }

    private Yield.Worker worker(String run, List<OpenTask> tasks) {
        return new Yield.Worker(
                leases.ofRunIfAny(run)
                        .filter(lease -> lease.settings().containsKey(NodeSelector.NODE))
                        .isPresent(),
                !transcript.actLines(run).isEmpty(),
                !transcript.nodesWithOpenActs(run).isEmpty(),
                !tasks.isEmpty(),
                tasks.size() == 1 && tasks.get(0).key().equals(RESOLVE_FAILURE) && refused.asksAboutBattery(run),
                DrawnDisruption.reboots(diagrams.of(run).acts()));
    }

    private boolean isUrgent(Yielding each) {
        return battery.since(each.reported()).isPresent();
    }

    /** No administrator may be there to look. The open changes still keep a node with a running command on. */
    private void release(String run, Yielding each) {
        String why = "The power fails. The shutdown takes the open changes of this run as they are.";
        transaction.executeWithoutResult(status -> {
            leases.release(run);
            transcript.note(run, each.reportedBy(), "The cluster lock was released. " + why);
            audit.record(AuditEvent.of(AuditKind.LOCK_RELEASED, each.reportedBy(), "Released the cluster lock")
                    .withRun(run)
                    .withComment(why));
        });
    }

    private static String reason(String reported, String person) {
        return "The power of %s fails, as %s reported. Its shutdown outranks this run.".formatted(reported, person);
    }
}
