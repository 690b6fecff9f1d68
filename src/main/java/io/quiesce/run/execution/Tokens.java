package io.quiesce.run.execution;

import io.quiesce.core.basics.SecretMask;
import io.quiesce.core.database.DatabaseTrouble;
import io.quiesce.core.database.TransientErrors;
import io.quiesce.run.Engine;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.camunda.bpm.engine.RuntimeService;
import org.camunda.bpm.engine.runtime.ActivityInstance;
import org.camunda.bpm.engine.runtime.IncidentQuery;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Moves the token of a step whose outcome is stored. Variables, token and row change in one transaction.
 *
 * <p>That transaction finds the waiting execution by its activity instance, because the token may have changed
 * executions. Lost races and transient database errors are retried. This class turns any other error into an incident,
 * since Camunda creates none for signals from outside threads.
 */
@Component
record Tokens(WorkRows rows, Engine engine, TransactionTemplate transaction, WorkSettings settings) {

    static final String INCIDENT = "stepOutcome";

    private static final Logger log = LoggerFactory.getLogger(Tokens.class);
    private static final int TRIES = 20;

    /** Moves the token of a row that ended; nothing happens if it has moved already. */
    void move(String id) {
        try {
            commitWithRetries(() -> rows.find(id)
                    .filter(item -> item.state() == WorkState.ENDED && rows.close(id))
                    .ifPresent(this::signal));
        } catch (RuntimeException e) {
            if (TransientErrors.isTransient(e)) {
                // the outcome is stored, and the next poll tries again
                String why = DatabaseTrouble.explain(e).orElse(String.valueOf(e.getMessage()));
                log.warn("the token of work {} could not be moved yet: {}", id, why);
                return;
            }
            log.error("the outcome of work {} could not be used", id, e);
            rows.find(id).ifPresent(item -> markStuck(item, WorkState.ENDED, e));
        }
    }

    /** Moves the tokens whose outcome was stored a heartbeat ago or earlier, for example by an engine that died. */
    void moveOverdue() {
        rows.endedFor(settings.heartbeat()).forEach(this::move);
    }

    /** Runs the action in a transaction, and retries after a lost race or a transient error. */
    private void commitWithRetries(Runnable action) {
        for (int tried = 1; ; tried++) {
            try {
                transaction.executeWithoutResult(status -> action.run());
                return;
            } catch (RuntimeException e) {
                if (tried == TRIES || (!TransientErrors.isTransient(e) && !TransientErrors.isRace(e))) {
                    throw e;
                }
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(1_000_000L * tried, 5_000_000L * tried));
            }
        }
    }

    private void signal(WorkItem item) {
        String waiting = item.activityInstanceId();
        if (waiting == null) {
            return;
        }
        Optional<String> execution = execution(item.instanceId(), waiting);
        if (execution.isEmpty()) {
            log.info("step {} of run {} ended after it was superseded", item.step(), item.runId());
            return;
        }
        String outcome = item.outcome();
        if (outcome == null) {
            throw new IllegalStateException("work " + item.id() + " ended without an outcome");
        }
        engine.runtime().signal(execution.get(), null, StoredOutcome.read(outcome), null);
    }

    /** Marks the work as stuck, with an incident. Returns false if it has left that state or another engine runs it. */
    boolean markStuck(WorkItem item, WorkState from, Throwable problem) {
        String text = SecretMask.KNOWN.hide(problem.getMessage() == null ? problem.toString() : problem.getMessage());
        AtomicBoolean stuck = new AtomicBoolean();
        commitWithRetries(() -> {
            String waiting = item.activityInstanceId();
            stuck.set(rows.markStuck(item.id(), from, text));
            if (stuck.get() && waiting != null) {
                execution(item.instanceId(), waiting)
                        .ifPresent(execution -> engine.runtime().createIncident(INCIDENT, execution, item.id(), text));
            }
        });
        return stuck.get();
    }

    /** Resolves the incident of a stuck row so that the work can resume. Returns false if the row is not stuck. */
    boolean unstick(String id) {
        return Boolean.TRUE.equals(transaction.execute(status -> {
            if (!rows.unstick(id)) {
                return false;
            }
            RuntimeService runtime = engine.runtime();
            IncidentQuery ofWork =
                    runtime.createIncidentQuery().incidentType(INCIDENT).configuration(id);
            ofWork.list().forEach(incident -> runtime.resolveIncident(incident.getId()));
            return true;
        }));
    }

    private Optional<String> execution(String instanceId, String activityInstanceId) {
        ActivityInstance tree = engine.runtime().getActivityInstance(instanceId);
        return tree == null ? Optional.empty() : find(tree, activityInstanceId);
    }

    private static Optional<String> find(ActivityInstance instance, String id) {
        if (instance.getId().equals(id)) {
            return Optional.of(instance.getExecutionIds()[0]);
        }
        for (ActivityInstance child : instance.getChildActivityInstances()) {
            Optional<String> found = find(child, id);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }
}
