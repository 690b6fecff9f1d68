package io.quiesce.runbooks.questions;

import io.quiesce.core.database.TransientErrors;
import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.StepVariables;
import io.quiesce.runbooks.forms.TaskForm;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.camunda.bpm.engine.exception.NullValueException;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.interceptor.CommandExecutor;
import org.camunda.bpm.engine.impl.persistence.entity.HistoricTaskInstanceEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/**
 * A person's answer at one task. No claim is needed: the same transaction assigns the task to the person.
 *
 * <p>A run goes on while its questions are open, so a step may move its token or close the question concurrently. The
 * engine then rolls back one of the two transactions, with an error that depends on the database. An answer that was
 * rolled back is retried, and counts if the task is still open.
 */
final class TaskAnswer {

    private static final int TRIES = 10;

    private final CommandExecutor engine;
    private final Transcript transcript;
    private final StepVariables stepVariables;
    private final String taskId;
    private final Map<String, @Nullable Object> answer;

    /** @param answer the variables that the person sends; null if there are none */
    TaskAnswer(
            CommandExecutor engine,
            Transcript transcript,
            StepVariables stepVariables,
            String taskId,
            @Nullable Map<String, @Nullable Object> answer) {
        this.engine = engine;
        this.transcript = transcript;
        this.stepVariables = stepVariables;
        this.taskId = taskId;
        this.answer = answer == null ? Map.of() : answer;
    }

    /**
     * Submits the answer, and retries after a race.
     *
     * @param giving the engine call that completes the task, in one transaction
     * @throws RequestRefused if the answer breaks the {@link AnswerRule}
     * @throws RequestRefused if the task has ended, or if the last try also lost a race
     */
    <T> T give(Supplier<T> giving) {
        engine.execute(this::checkFields);
        for (int tried = 1; ; tried++) {
            try {
                return engine.execute(context -> {
                    prepare(context);
                    return giving.get();
                });
            } catch (NullValueException noTask) {
                refuseIfOver(noTask);
                throw noTask;
            } catch (RuntimeException problem) {
                if (!TransientErrors.isRace(problem)) {
                    throw problem;
                }
                if (tried == TRIES) {
                    throw RequestRefused.notNow("The run is busy. Send your answer again.");
                }
                LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(1_000_000L * tried, 5_000_000L * tried));
            }
        }
    }

    private @Nullable Void checkFields(CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        if (task != null && task.getTaskDefinition() != null && context.getAuthenticatedUserId() != null) {
            TaskRights.require(task, context);
            Set<String> fields = TaskForm.of(task).map(TaskForm::fields).orElse(Set.of());
            AnswerRule.refusal(task.getName(), fields, answer).ifPresent(why -> {
                throw RequestRefused.wrong(why).inRun(TaskRun.runId(task));
            });
        }
        return null;
    }

    private void prepare(CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        if (task == null) {
            return;
        }
        String person = context.getAuthenticatedUserId();
        if (person != null && !person.equals(task.getAssignee())) {
            // another person's claim must not block the run; the transcript notes from whom the task was taken
            new TaskHandover(taskId, person, transcript).execute(context);
        }
        ShownValues.saveEvidence(task, answer.keySet(), stepVariables);
    }

    /** Throws {@link RequestRefused} with the reason if the task existed and has ended. */
    private void refuseIfOver(NullValueException noTask) {
        engine.execute(context -> {
            HistoricTaskInstanceEntity task =
                    context.getHistoricTaskInstanceManager().findHistoricTaskInstanceById(taskId);
            if (task != null && task.getEndTime() != null) {
                throw RequestRefused.notNow(tooLateSentence(task)).inRun(task.getRootProcessInstanceId());
            }
            return null;
        });
    }

    private static String tooLateSentence(HistoricTaskInstanceEntity task) {
        String why = TaskEntity.DELETE_REASON_COMPLETED.equals(task.getDeleteReason())
                ? "it was already answered"
                : "the run no longer needs an answer";
        return "The task '%s' is closed: %s. Your answer was not recorded.".formatted(task.getName(), why);
    }
}
