package io.quiesce.automation.powerfailure;

import io.quiesce.automation.powerfailure.BatteryPolicy.Yield;
import io.quiesce.automation.powerfailure.BatteryPolicy.YieldingRunState;
import io.quiesce.automation.powerfailure.PowerFailureRuns.OpenTask;
import io.quiesce.automation.powerfailure.PowerFailureRuns.Yielding;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.lock.ChildRun;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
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
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Ends the runs that must yield their cluster lock to a power-failure shutdown, as {@link BatteryPolicy#howToEnd}
 * decides. Safe to repeat, on any engine.
 */
@Component
record Preemption(
        ShutdownRuns shutdowns,
        PowerFailureRuns runs,
        BatteryState battery,
        ClusterLocks locks,
        ChildRuns children,
        RefusedNodes refused,
        DeployedDiagram diagrams,
        Transcript transcript,
        AuditLog audit,
        RunAborts aborts,
        DelegatedDecisions delegatedDecisions,
        TransactionTemplate transaction,
        Clock clock) {

    private static final Logger log = LoggerFactory.getLogger(Preemption.class);

    /** A leave that has begun cannot be abandoned. After a skip, its node stays on unless it is out. */
    private static final List<String> WAYS_OUT = List.of("abandon", "leave-as-is", Decision.SKIP);

    /** Marks the run as yielding, so that it begins no further disruption. Uses the caller's transaction. */
    void begin(String run, PowerFailure failure) {
        runs.addYielding(run, failure);
        locks.stopLending(run);
        String text = reason(failure.cluster(), failure.reportedBy()) + " No further node, patch or reboot is begun.";
        Stream.concat(Stream.of(run), children.activeIds(run).stream())
                .forEach(each -> transcript.note(each, failure.reportedBy(), text));
    }

    /** Takes the next step towards the end of each run that yields to the failure of this cluster or site. */
    void advance(String name) {
        runs.findYielding().stream()
                .filter(each -> each.reported().equals(name))
                .forEach(this::advance);
    }

    private void advance(Yielding each) {
        try {
            if (locks.runExists(each.run()) && (shutdowns.isAborted(each.run()) || end(each))) {
                abandonWhatTakesNoAbort(each);
            }
        } catch (RuntimeException moved) {
            log.warn("the run {} could not be ended for a power failure; retrying: {}", each.run(), moved.toString());
        }
        Stream.concat(
                        Stream.of(each.run()),
                        children.findByParent(each.run()).stream().map(ChildRun::id))
                .filter(run -> locks.isEffectUnknown(run) && !locks.runExists(run) && isUrgent(each))
                .forEach(run -> release(run, each));
    }

    /** Returns whether it has asked for the abort. */
    private boolean end(Yielding each) {
        List<OpenTask> tasks = runs.findOpenTasks(each.run());
        Optional<OpenTask> plan = tasks.stream()
                .filter(task -> task.run().equals(each.run()) && task.isPlan())
                .findFirst();
        if (plan.isPresent() && !shutdowns.isApproved(each.run()) && tryAnswer(plan.get(), "reject", each)) {
            return false;
        }
        List<String> working = children.activeIds(each.run());
        boolean isOver = true;
        for (String run : working.isEmpty() ? List.of(each.run()) : working) {
            List<OpenTask> own =
                    tasks.stream().filter(task -> task.run().equals(run)).toList();
            Yield verdict = BatteryPolicy.howToEnd(
                    readState(run, own), Duration.between(each.since(), clock.instant()), isUrgent(each));
            isOver &= verdict == Yield.ABORT || (verdict == Yield.SKIP && !tryAnswer(own.get(0), Decision.SKIP, each));
        }
        if (isOver) {
            aborts.tryToAbort(each.run(), each.reportedBy(), reason(each.reported(), each.reportedBy()));
        }
        return isOver;
    }

    /** Past its point of no return, a run ends only at a question. */
    private void abandonWhatTakesNoAbort(Yielding each) {
        for (OpenTask task : runs.findOpenTasks(each.run())) {
            boolean staysOpen = task.run().equals(each.run()) || !aborts.canBeAborted(task.run());
            if (staysOpen && WAYS_OUT.stream().noneMatch(choice -> tryAnswer(task, choice, each))) {
                log.info("the question of the run {} has no way out, and stays open", task.run());
            }
        }
    }

    /** Returns false if the question stays open because it does not take this answer. The run is aborted then. */
    private boolean tryAnswer(OpenTask task, String choice, Yielding each) {
        try {
            delegatedDecisions.answer(task.id(), choice, each.reportedBy(), reason(each.reported(), each.reportedBy()));
            return true;
        } catch (RuntimeException problem) {
            RequestRefused refusal = RequestRefused.findInCauses(problem).orElseThrow(() -> problem);
            log.info("the run {} does not take the answer {}: {}", task.run(), choice, refusal.getMessage());
            // a person or another engine may have answered first
            return runs.findOpenTasks(each.run()).stream()
                    .noneMatch(open -> open.id().equals(task.id()));
        }
    }

    private YieldingRunState readState(String run, List<OpenTask> tasks) {
        Optional<ClusterLock> lock = locks.findHeldByRun(run);
        return new YieldingRunState(
                lock.filter(held -> held.settings().containsKey(NodeSelector.NODE))
                        .isPresent(),
                // an approved shutdown yields only after its hosts have booted, which has ended all its changes
                transcript.forRun(run).hasSentChange()
                        && lock.filter(shutdowns::isUnderWay).isEmpty(),
                !transcript.forRun(run).findNodesWithOpenJobs().isEmpty(),
                !tasks.isEmpty(),
                tasks.size() == 1 && tasks.get(0).isFailure() && refused.asksAboutBattery(run),
                DrawnDisruption.reboots(diagrams.readForRun(run).actions()));
    }

    private boolean isUrgent(Yielding each) {
        return battery.isCertain(each.reported());
    }

    /**
     * Releases the lock of an ended run whose effect is unknown, because no administrator may be there to do so. A
     * command that may still be running remains an open change, which keeps the shutdown from powering off its node.
     */
    private void release(String run, Yielding each) {
        String why = "Power failure: the shutdown begins with the changes of this run still in effect.";
        transaction.executeWithoutResult(status -> {
            locks.release(run);
            transcript.note(run, each.reportedBy(), "The cluster lock was released. " + why);
            audit.record(AuditEvent.of(AuditKind.LOCK_RELEASED, each.reportedBy(), "Released the cluster lock")
                    .withRun(run)
                    .withComment(why));
        });
    }

    private static String reason(String reported, String person) {
        return "Power failure on %s, reported by %s. Its shutdown takes priority over this run."
                .formatted(reported, person);
    }
}
