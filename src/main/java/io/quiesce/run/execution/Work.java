package io.quiesce.run.execution;

import io.quiesce.run.Engine;
import io.quiesce.run.step.StepCatalogue;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.camunda.bpm.engine.impl.cfg.TransactionState;
import org.camunda.bpm.engine.impl.context.Context;
import org.camunda.bpm.engine.impl.identity.Authentication;
import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.HistoricProcessInstanceEntity;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Runs steps outside Camunda. No transaction, database connection, job lock or engine thread is held while a host
 * works. Thread-safe.
 *
 * <p>{@link #begin} inserts a row in Camunda's transaction. After the commit, one of the {@link Workers} claims the
 * row. {@link StepRunner} runs the step, {@link StepEndings} stores the outcome, and {@link Tokens} moves the token.
 * {@link ActiveWork} takes over a dead engine's work after {@code WorkSettings.takeOver}, and resumes this engine's own
 * work at once after a restart.
 */
@Component
public final class Work {

    /** A shorter wait for a free thread is not reported. */
    private static final Duration UNNOTICED = Duration.ofSeconds(2);

    private final WorkRows rows;
    private final Workers workers;
    private final Tokens tokens;
    private final ScheduledTasks scheduledTasks;
    private final StepCatalogue catalogue;
    private final Engine engine;
    private final Clock clock;

    Work(
            WorkRows rows,
            Workers workers,
            Tokens tokens,
            ScheduledTasks scheduledTasks,
            StepCatalogue catalogue,
            Engine engine,
            Clock clock) {
        this.rows = rows;
        this.workers = workers;
        this.tokens = tokens;
        this.scheduledTasks = scheduledTasks;
        this.catalogue = catalogue;
        this.engine = engine;
        this.clock = clock;
    }

    /** Returns the Camunda behaviour for a service task whose delegate is the named step. */
    public StepBehavior behavior(String bean) {
        return new StepBehavior(bean, catalogue.literals(bean), catalogue.callInputs(bean), this);
    }

    /**
     * Queues work that runs while a user task is open, and moves no token. The work must check for itself whether the
     * task has been answered.
     *
     * @param question the execution that waits at the user task
     */
    public void beginBeside(ExecutionEntity question, String bean, Map<String, String> inputs) {
        begin(question, null, bean, inputs);
    }

    /** Queues a work item in Camunda's transaction. The work starts after the commit. */
    void begin(ExecutionEntity entity, @Nullable String activityInstanceId, String bean, Map<String, String> inputs) {
        String runId = entity.getRootProcessInstanceId();
        WorkItem item = new WorkItem(
                UUID.randomUUID().toString(),
                runId,
                entity.getProcessInstanceId(),
                activityInstanceId,
                entity.getProcessDefinition().getKey(),
                entity.getActivityId(),
                bean,
                starterOf(runId),
                inputs,
                WorkState.QUEUED,
                0,
                0,
                Instant.now(clock),
                null);
        rows.insert(item);
        afterCommit(() -> workers.submit(item.id()));
    }

    /**
     * Queues work that belongs to a run but not to its diagram, such as the clean-up after a deletion. Does nothing if
     * the run already has such work open for this bean.
     *
     * @param bean the step to run
     */
    public void beginBeside(String runId, String runbook, String bean, String person) {
        if (rows.hasOpenForRun(runId, bean)) {
            return;
        }
        WorkItem item = WorkItem.beside(runId, runbook, bean, person, Instant.now(clock));
        rows.insert(item);
        if (Context.getCommandContext() != null) {
            afterCommit(() -> workers.submit(item.id()));
        }
    }

    /** Cuts short the pause of a run's postponed work, once Camunda's transaction is committed. */
    public void wake(String runId) {
        rows.makeDue(runId).forEach(id -> afterCommit(() -> workers.submit(id)));
    }

    /** Cancels the work that ran alongside a user task. Its thread is interrupted after the commit. */
    public void endBeside(ExecutionEntity question, String bean) {
        rows.findOpenBeside(question.getProcessInstanceId(), question.getActivityId(), bean)
                .forEach(this::cancel);
    }

    private void cancel(String id) {
        rows.cancel(id);
        afterCommit(() -> workers.cancel(id));
    }

    /** Returns the database problem that holds up all runs; empty if this engine knows of none. */
    public Optional<String> trouble() {
        return scheduledTasks.databaseTrouble();
    }

    /** Whether a step of the run is overdue because all worker threads of this engine are busy. */
    public boolean waitsForThread(String runId) {
        return workers.areOverloaded() && rows.isDueFor(runId, UNNOTICED);
    }

    /** Whether the run has unfinished work for this bean outside its diagram. */
    public boolean isOpenBeside(String runId, String bean) {
        return rows.hasOpenForRun(runId, bean);
    }

    /** Cancels the unfinished work of a task that the token is leaving. Its thread is interrupted after the commit. */
    public void cancelAt(String activityInstanceId) {
        rows.findOpen(activityInstanceId).ifPresent(this::cancel);
    }

    /**
     * Retries a stuck token or a broken step; returns false if the work is not stuck. The caller must check the user's
     * permission. Camunda's own checks are off meanwhile, because no user has rights to signals and incidents.
     */
    public boolean retry(String workId) {
        Authentication person = engine.identity().getCurrentAuthentication();
        engine.identity().clearAuthentication();
        try {
            if (!tokens.unstick(workId)) {
                return false;
            }
            tokens.move(workId);
            workers.submit(workId);
            return true;
        } finally {
            if (person != null) {
                engine.identity().setAuthentication(person.getUserId(), person.getGroupIds(), person.getTenantIds());
            }
        }
    }

    /** Whether broken work of the run waits for a person: a step, or the clean-up after a deletion. */
    public boolean isStuck(String runId) {
        return !rows.findStuck(runId).isEmpty();
    }

    /** {@link #retry Retries} all that is stuck in a run. */
    public void retryAll(String runId) {
        rows.findStuck(runId).forEach(this::retry);
    }

    /** Cancels a run's stuck work outside the diagram, once a person has done it by hand. False if there is none. */
    public boolean giveUpBeside(String runId) {
        return rows.cancelStuckBeside(runId);
    }

    private static void afterCommit(Runnable action) {
        Context.getCommandContext()
                .getTransactionContext()
                .addTransactionListener(TransactionState.COMMITTED, context -> action.run());
    }

    private static String starterOf(String runId) {
        // this lookup also works in the run's first transaction, and ignores the current user's permissions
        HistoricProcessInstanceEntity root =
                Context.getCommandContext().getHistoricProcessInstanceManager().findHistoricProcessInstance(runId);
        return root == null || root.getStartUserId() == null ? "" : root.getStartUserId();
    }
}
