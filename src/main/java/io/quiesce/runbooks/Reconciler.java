package io.quiesce.runbooks;

import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.database.EngineViews;
import io.quiesce.run.execution.Work;
import io.quiesce.run.lock.ClusterLock;
import io.quiesce.run.lock.ClusterLocks;
import org.camunda.bpm.engine.OptimisticLockingException;
import org.camunda.bpm.engine.RuntimeService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Finds cluster locks whose run has disappeared, and starts the clean-up. Also deletes phases that have outlived their
 * run, because they would go on unwatched. Stops read-only runs that are stuck or overdue.
 */
@Component
record Reconciler(
        ClusterLocks locks, Work work, RunEnd runEnd, RuntimeService runtime, ReadOnlyEnds readOnly, JdbcClient jdbc) {

    private static final Logger log = LoggerFactory.getLogger(Reconciler.class);

    @Scheduled(fixedDelayString = "${quiesce.reconcile-every:PT5S}")
    void poll() {
        try {
            endPhasesWithoutRun();
            checkLocks();
            readOnly.endStuckRuns();
        } catch (RuntimeException e) {
            // the work package already logs a database outage once
            if (DatabaseTrouble.explain(e).isEmpty()) {
                throw e;
            }
        }
    }

    /** The engine can be told to skip the phases when it deletes a run. Such phases keep the id of that run. */
    private void endPhasesWithoutRun() {
        jdbc.sql("select id from %s i where not exists (select 1 from %s r where r.run = i.run)"
                        .formatted(EngineViews.INSTANCES, EngineViews.ACTIVE_RUNS))
                .query(String.class)
                .list()
                .forEach(this::end);
    }

    private boolean isActive(String runId) {
        return jdbc.sql("select count(*) from " + EngineViews.INSTANCES + " i where id = ?")
                        .param(runId)
                        .query(Long.class)
                        .single()
                > 0;
    }

    private void end(String phaseId) {
        try {
            runtime.deleteProcessInstanceIfExists(
                    phaseId, "The run that it belonged to was deleted.", true, false, true, false);
        } catch (OptimisticLockingException moves) {
            log.debug("the phase {} is just moving on; the next poll deletes it", phaseId);
        }
    }

    /** Starts the clean-up for each lock whose run is gone, unless other work is open or an effect is unknown. */
    private void checkLocks() {
        for (ClusterLock lock : locks.findForAllRuns()) {
            // a run that has ended since the list was read released its lock in the same transaction
            if (!isActive(lock.runId())
                    && !locks.isEffectUnknown(lock.runId())
                    && locks.findHeldByRun(lock.runId()).isPresent()
                    && !work.isOpenBeside(lock.runId(), RunEnd.CLEAN_UP)) {
                runEnd.deleted(lock);
            }
        }
    }
}
