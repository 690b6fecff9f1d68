package io.quiesce.runbooks;

import io.quiesce.core.facts.Debt;
import io.quiesce.core.facts.DebtKind;
import io.quiesce.core.facts.Naming;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.Site;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.results.StepResults;
import io.quiesce.record.transcript.AbortedRuns;
import io.quiesce.record.transcript.Debts;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.record.transcript.decisions.Decision;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lease.ChildRuns;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.run.lease.LockTaken;
import io.quiesce.run.lease.RunTimes;
import io.quiesce.run.lease.WaitingRun;
import io.quiesce.run.lease.WaitingRuns;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.questions.Respondent;
import io.quiesce.runbooks.readonly.ReadOnlyEnds;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.model.bpmn.instance.EndEvent;
import org.camunda.bpm.model.xml.instance.ModelElementInstance;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Handles the end of a run. A run that reaches an end event releases its cluster lock in the same transaction, unless
 * its effect is unknown. For a deleted run, a clean-up step checks how far the run got, and then releases or keeps the
 * lock. A read-only run has no lock, and leaves nothing to clean up.
 */
@Component
final class RunEnd {

    /** The step that ends remote work and removes what a run created. */
    static final String CLEAN_UP = "cleanUpDeletedRun";

    private static final Logger log = LoggerFactory.getLogger(RunEnd.class);

    private final Leases leases;
    private final Work work;
    private final Transcript transcript;
    private final AbortedRuns aborted;
    private final List<RunOver> listeners;
    private final ReadOnlyEnds readOnly;
    private final ChildRuns children;
    private final RunTimes times;
    private final AuditLog audit;
    private final StepResults results;
    private final Debts debts;
    private final Decisions decisions;
    private final WaitingRuns waiting;
    private final List<LockTaken> stateWatchers;

    RunEnd(
            Leases leases,
            Work work,
            Transcript transcript,
            AbortedRuns aborted,
            List<RunOver> listeners,
            ReadOnlyEnds readOnly,
            ChildRuns children,
            RunTimes times,
            AuditLog audit,
            StepResults results,
            Debts debts,
            Decisions decisions,
            WaitingRuns waiting,
            List<LockTaken> stateWatchers) {
        this.results = results;
        this.debts = debts;
        this.leases = leases;
        this.work = work;
        this.transcript = transcript;
        this.aborted = aborted;
        this.listeners = listeners;
        this.children = children;
        this.readOnly = readOnly;
        this.times = times;
        this.audit = audit;
        this.decisions = decisions;
        this.waiting = waiting;
        this.stateWatchers = stateWatchers;
    }

    void ended(ExecutionEntity process) {
        String runId = process.getRootProcessInstanceId();
        if (!process.getProcessInstanceId().equals(runId)) {
            return;
        }
        if (reachedAnEnd(process)) {
            readOnly.reachedAnEnd(process);
        }
        readOnly.ended(runId, reachedAnEnd(process));
        children.of(runId).ifPresent(child -> work.wake(child.parentId()));
        // first, since it waits for a transaction that is taking the lock
        waiting.forUpdate(runId).ifPresent(run -> endWaiting(run, process));
        if (work.isOpenBeside(runId, WaitingRun.WATCH)) {
            work.wake(runId);
        }
        leases.ofRunIfAny(runId).ifPresent(lease -> {
            if (reachedAnEnd(process)) {
                results.closeAll(runId, lease.person());
                listeners.forEach(listener -> listener.over(runId));
                if (!leases.isEffectUnknown(runId)) {
                    leases.release(runId);
                }
                String outcome = Objects.toString(process.getVariable("outcome"), "");
                Optional<EndEvent> end = endEvent(process, outcome);
                boolean good = end.flatMap(reached -> ExtensionProperty.of(reached, "result"))
                        .equals(Optional.of("good"));
                children.keepEnd(runId, outcome, good && !leavesOpenChanges(runId));
                if (good && !lease.settings().containsKey(NodeSelector.NODE)) {
                    times.keep(lease);
                }
                recordEnd(lease, outcome, end.map(EndEvent::getName).orElse(outcome), good);
                log.info("run {} of {} on {} ended: {}", runId, lease.runbook(), lease.cluster(), outcome);
            } else {
                Respondent person = Respondent.current(process.getProcessEngineServices());
                deleted(lease, person.name(), process.getDeleteReason());
            }
        });
    }

    private void endWaiting(WaitingRun run, ExecutionEntity process) {
        Lease lease = run.lease();
        waiting.remove(lease.runId());
        if (!run.hasLock()) {
            String outcome = aborted.of(lease.runId())
                    .map(UndrawnAbort::outcomeOf)
                    .orElseGet(() -> Objects.toString(process.getVariable("outcome"), "Deleted"));
            recordEnd(
                    lease,
                    outcome,
                    endEvent(process, outcome).map(EndEvent::getName).orElse(outcome),
                    false);
            // the pages trust only a state that is newer than the last run
            if (!Site.STACK.isOf(lease.runbook())) {
                stateWatchers.forEach(watcher -> watcher.taken(lease));
            }
        }
    }

    /** Whether changes of the run are still in effect. A series must not count such a node as done. */
    private boolean leavesOpenChanges(String runId) {
        return debts.of(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .anyMatch(debt -> debt.kind() == DebtKind.OPEN_CHANGES);
    }

    private void recordEnd(Lease lease, String outcome, String name, boolean isGoodEnd) {
        String remarks = String.join("; ", remarks(lease.runId()));
        String text = ("The run ended: " + name.replaceAll("\\s+", " ")).strip();
        audit.record(AuditEvent.of(
                        AuditKind.RUN_ENDED,
                        lease.person(),
                        remarks.isEmpty() ? text : "%s (%s)".formatted(text, remarks))
                .withRun(lease.runId())
                .with("outcome", outcome)
                .with("good", isGoodEnd && remarks.isEmpty())
                .with("remarks", remarks));
    }

    /** Returns the run's outstanding items, and how often people have overridden it or one of its children. */
    private List<String> remarks(String runId) {
        List<String> remarks = new ArrayList<>();
        debts.of(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .map(Debt::phrase)
                .forEach(remarks::add);
        long overrides = Stream.concat(
                        Stream.of(runId), children.ofParent(runId).stream().map(child -> child.id()))
                .flatMap(run -> decisions.of(run).stream())
                .filter(Decision::overrides)
                .count();
        if (overrides > 0) {
            remarks.add(Naming.counted((int) overrides, "answer") + " forced, skipped or accepted something");
        }
        return remarks;
    }

    private static Optional<EndEvent> endEvent(ExecutionEntity process, String outcome) {
        ModelElementInstance reached = process.getBpmnModelInstance().getModelElementById(outcome);
        return reached instanceof EndEvent end ? Optional.of(end) : Optional.empty();
    }

    private static boolean reachedAnEnd(ExecutionEntity process) {
        return process.getDeleteReason() == null && !process.isCanceled();
    }

    /** Starts the clean-up of a run when it is unknown who deleted it. */
    void deleted(Lease lease) {
        deleted(lease, "", null);
    }

    private void deleted(Lease lease, String person, @Nullable String reason) {
        leases.keepForCleaning(lease.runId());
        results.closeAll(lease.runId(), lease.person());
        children.keepEnd(lease.runId(), "", false);
        // an abort has already written its own note
        if (aborted.of(lease.runId()).isEmpty()) {
            log.info("run {} of {} on {} was deleted", lease.runId(), lease.runbook(), lease.cluster());
            String by = person.isEmpty() ? "" : " by " + person;
            String why = reason == null || reason.isBlank() ? "." : ": " + reason;
            transcript.note(lease.runId(), person, "The run was deleted" + by + why);
            audit.record(AuditEvent.of(AuditKind.RUN_DELETED, person, "Deleted the run")
                    .withRun(lease.runId())
                    .withComment(Objects.toString(reason, "")));
        } else {
            String outcome = UndrawnAbort.outcomeOf(aborted.of(lease.runId()).orElseThrow());
            recordEnd(lease, outcome, outcome, false);
        }
        work.beginBeside(lease.runId(), lease.runbook(), CLEAN_UP, lease.person());
    }
}
