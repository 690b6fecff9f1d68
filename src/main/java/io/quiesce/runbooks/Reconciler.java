package io.quiesce.runbooks;

import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lease.Lease;
import io.quiesce.run.lease.Leases;
import io.quiesce.runbooks.readonly.ReadOnlyEnds;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ProcessInstance;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Finds leases whose run has disappeared without notice, and starts the clean-up. Also deletes phases that have
 * outlived their run, because they would go on unwatched.
 */
@Component
final class Reconciler {

    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);

    private final Leases leases;
    private final Work work;
    private final RunEnd runEnd;
    private final RuntimeService runtime;
    private final ReadOnlyEnds readOnly;

    Reconciler(Leases leases, Work work, RunEnd runEnd, RuntimeService runtime, ReadOnlyEnds readOnly) {
        this.leases = leases;
        this.work = work;
        this.runEnd = runEnd;
        this.runtime = runtime;
        this.readOnly = readOnly;
    }

    @Scheduled(fixedDelayString = "${quiesce.reconcile-every:PT5S}")
    void poll() {
        try {
            endPhasesWithoutRun();
            checkLeases();
            readOnly.endWhatHangs();
        } catch (RuntimeException e) {
            // the work package already logs a database outage once
            if (DatabaseTrouble.of(e).isEmpty()) {
                throw e;
            }
        }
    }

    /** The engine can be told to skip the phases when it deletes a run. Such phases keep the id of that run. */
    private void endPhasesWithoutRun() {
        List<ProcessInstance> all = runtime.createProcessInstanceQuery().list();
        Set<String> activeIds = all.stream().map(ProcessInstance::getId).collect(Collectors.toSet());
        for (ProcessInstance phase : all) {
            if (!activeIds.contains(phase.getRootProcessInstanceId())) {
                end(phase);
            }
        }
    }

    private void end(ProcessInstance phase) {
        try {
            runtime.deleteProcessInstanceIfExists(
                    phase.getId(), "The run that it belonged to was deleted.", true, false, true, false);
        } catch (OptimisticLockingException moves) {
            log.debug("the phase {} moves on just now; the next look deletes it", phase.getId());
        }
    }

    private void checkLeases() {
        for (Lease lease : leases.ofAllRuns()) {
            var run = runtime.createProcessInstanceQuery().processInstanceId(lease.runId());
            // a run that reached its end since the list was read gave its lease back in the same transaction
            if (run.count() == 0
                    && !leases.isEffectUnknown(lease.runId())
                    && leases.ofRunIfAny(lease.runId()).isPresent()
                    && !work.isOpenBeside(lease.runId(), RunEnd.CLEAN_UP)) {
                runEnd.deleted(lease);
            }
        }
    }
}
