package io.quiesce.runbooks;

import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.OutstandingItem;
import io.quiesce.core.facts.OutstandingKind;
import io.quiesce.inventory.NodeSelector;
import io.quiesce.inventory.Site;
import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import io.quiesce.record.results.StepResults;
import io.quiesce.record.transcript.AbortedRuns;
import io.quiesce.record.transcript.ChangeEntries;
import io.quiesce.record.transcript.Decision;
import io.quiesce.record.transcript.Decisions;
import io.quiesce.record.transcript.OutstandingItems;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ChildRuns;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLockListener;
import io.quiesce.run.lock.ClusterLocks;
import io.quiesce.run.lock.RunTimes;
import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.lock.WaitingRuns;
import io.quiesce.run.row.RunRow;
import io.quiesce.runbooks.files.ExtensionProperty;
import io.quiesce.runbooks.questions.Respondent;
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
record RunEnd(
        ClusterLocks locks,
        Work work,
        Transcript transcript,
        ChangeEntries changes,
        AbortedRuns aborted,
        List<RunEndListener> listeners,
        ReadOnlyEnds readOnly,
        ChildRuns children,
        RunTimes times,
        AuditLog audit,
        StepResults results,
        OutstandingItems outstandingItems,
        Decisions decisions,
        WaitingRuns waiting,
        List<ClusterLockListener> stateWatchers,
        ResultCheck resultCheck) {

    /** The step that ends remote work and removes what a run created. */
    static final String CLEAN_UP = "cleanUpDeletedRun";

    private static final Logger log = LoggerFactory.getLogger(RunEnd.class);

    void ended(ExecutionEntity process) {
        String runId = process.getRootProcessInstanceId();
        if (!process.getProcessInstanceId().equals(runId)) {
            return;
        }
        if (reachedAnEnd(process)) {
            readOnly.reachedAnEnd(process);
        }
        readOnly.ended(runId, reachedAnEnd(process));
        children.find(runId).ifPresent(child -> work.wake(child.parentId()));
        // first, since it waits for a transaction that is taking the lock
        waiting.findForUpdate(runId).ifPresent(run -> endWaiting(run, process));
        if (work.isOpenBeside(runId, WaitingRun.WATCH)) {
            work.wake(runId);
        }
        locks.findHeldByRun(runId).ifPresent(lock -> {
            if (reachedAnEnd(process)) {
                changes.closeOfRun(runId);
                results.closeAll(runId, lock.person());
                endEvent(process, Objects.toString(process.getVariable("outcome"), ""))
                        .or(() -> endEvent(process, String.valueOf(process.getActivityId())))
                        .flatMap(end -> resultCheck.findFailure(lock, process.getProcessDefinitionId(), end))
                        .ifPresent(why -> fail(process, why));
                listeners.forEach(listener -> listener.onRunEnded(runId));
                if (!locks.isEffectUnknown(runId)) {
                    locks.release(runId);
                }
                String outcome = Objects.toString(process.getVariable("outcome"), "");
                Optional<EndEvent> end = endEvent(process, outcome);
                boolean good = end.flatMap(reached -> ExtensionProperty.find(reached, "result"))
                        .equals(Optional.of("good"));
                children.saveEnd(runId, outcome, good && !leavesOpenChanges(runId));
                if (good && !lock.settings().containsKey(NodeSelector.NODE)) {
                    times.save(lock);
                }
                recordEnd(lock, outcome, end.map(EndEvent::getName).orElse(outcome), good);
                log.info("run {} of {} on {} ended: {}", runId, lock.runbook(), lock.cluster(), outcome);
            } else {
                Respondent person = Respondent.current(process.getProcessEngineServices());
                deleted(lock, person.name(), process.getDeleteReason());
            }
        });
    }

    /**
     * Ends the run of a token that has no arrow to follow. The engine would take that for the end of its phase, and go
     * on with the next one. The clean-up is that of a deleted run.
     */
    void stoppedShort(ExecutionEntity token, String element) {
        String runId = token.getRootProcessInstanceId();
        String why = "no arrow leaves '%s' in %s"
                .formatted(element, token.getProcessDefinition().getKey());
        if (readOnly.stop(runId, "The run stopped, because %s.".formatted(why))) {
            return;
        }
        ExecutionEntity process = token.getProcessInstance();
        while (process.getSuperExecution() != null) {
            process = process.getSuperExecution().getProcessInstance();
        }
        fail(process, why);
        process.deleteCascade(RunRow.UNFINISHED, true, true, true, false);
    }

    private void fail(ExecutionEntity process, String why) {
        outstandingItems.save(process.getId(), OutstandingKind.FAILURE, List.of(why));
        process.setVariable("outcome", RunRow.FAILED);
        transcript.note(process.getId(), "", "The run has failed, because %s.".formatted(why));
    }

    private void endWaiting(WaitingRun run, ExecutionEntity process) {
        ClusterLock lock = run.lock();
        waiting.remove(lock.runId());
        if (!run.hasLock()) {
            String outcome = aborted.find(lock.runId())
                    .map(UndrawnAbort::outcomeOf)
                    .orElseGet(() -> Objects.toString(process.getVariable("outcome"), "Deleted"));
            recordEnd(
                    lock,
                    outcome,
                    endEvent(process, outcome).map(EndEvent::getName).orElse(outcome),
                    false);
            // the pages trust only a state that is newer than the last run
            if (!Site.STACK.ownsRunbook(lock.runbook())) {
                stateWatchers.forEach(watcher -> watcher.taken(lock));
            }
        }
    }

    /** Whether changes of the run are still in effect. A series must not count such a node as done. */
    private boolean leavesOpenChanges(String runId) {
        return outstandingItems.findByRuns(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .anyMatch(outstandingItem -> outstandingItem.kind() == OutstandingKind.OPEN_CHANGES);
    }

    private void recordEnd(ClusterLock lock, String outcome, String name, boolean isGoodEnd) {
        String remarks = String.join("; ", remarks(lock.runId()));
        String text = ("The run ended: " + name.replaceAll("\\s+", " ")).strip();
        audit.record(AuditEvent.of(
                        AuditKind.RUN_ENDED,
                        lock.person(),
                        remarks.isEmpty() ? text : "%s (%s)".formatted(text, remarks))
                .withRun(lock.runId())
                .with("outcome", outcome)
                .with("good", isGoodEnd && remarks.isEmpty())
                .with("remarks", remarks));
    }

    /** Returns the run's outstanding items, and how often people have overridden it or one of its children. */
    private List<String> remarks(String runId) {
        List<String> remarks = new ArrayList<>();
        outstandingItems.findByRuns(List.of(runId)).getOrDefault(runId, List.of()).stream()
                .map(OutstandingItem::phrase)
                .forEach(remarks::add);
        long overrides = Stream.concat(
                        Stream.of(runId), children.findByParent(runId).stream().map(child -> child.id()))
                .flatMap(run -> decisions.findByRun(run).stream())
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
    void deleted(ClusterLock lock) {
        deleted(lock, "", null);
    }

    private void deleted(ClusterLock lock, String person, @Nullable String reason) {
        locks.keepForCleaning(lock.runId());
        changes.closeOfRun(lock.runId());
        results.closeAll(lock.runId(), lock.person());
        children.saveEnd(lock.runId(), "", false);
        // a failure and an abort have already written their own notes
        if (!outstandingItems.findObjects(lock.runId(), OutstandingKind.FAILURE).isEmpty()) {
            recordEnd(lock, RunRow.FAILED, RunRow.FAILED, false);
        } else if (aborted.find(lock.runId()).isEmpty()) {
            log.info("run {} of {} on {} was deleted", lock.runId(), lock.runbook(), lock.cluster());
            String by = person.isEmpty() ? "" : " by " + person;
            String why = reason == null || reason.isBlank() ? "." : ": " + reason;
            transcript.note(lock.runId(), person, "The run was deleted" + by + why);
            audit.record(AuditEvent.of(AuditKind.RUN_DELETED, person, "Deleted the run")
                    .withRun(lock.runId())
                    .withComment(Objects.toString(reason, "")));
        } else {
            String outcome = UndrawnAbort.outcomeOf(aborted.find(lock.runId()).orElseThrow());
            recordEnd(lock, outcome, outcome, false);
        }
        work.beginBeside(lock.runId(), lock.runbook(), CLEAN_UP, lock.person());
    }
}
