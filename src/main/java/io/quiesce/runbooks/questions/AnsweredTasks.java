package io.quiesce.runbooks.questions;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Transcript;
import io.quiesce.run.step.StepVariables;
import java.io.InputStream;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import org.camunda.bpm.engine.impl.TaskServiceImpl;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.camunda.bpm.engine.task.Attachment;
import org.camunda.bpm.engine.task.Comment;
import org.camunda.bpm.engine.variable.VariableMap;
import org.camunda.bpm.engine.variable.value.TypedValue;
import org.jspecify.annotations.Nullable;

/**
 * The engine's task service, restricted for people. They may claim a task for themselves, answer it through a {@link
 * TaskAnswer}, give it back, take it over and comment on it.
 */
public final class AnsweredTasks extends TaskServiceImpl {

    private final TaskVariableOverrides force;
    private final Transcript transcript;
    private final StepVariables stepVariables;

    public AnsweredTasks(TaskVariableOverrides force, Transcript transcript, StepVariables stepVariables) {
        this.force = force;
        this.transcript = transcript;
        this.stepVariables = stepVariables;
    }

    @Override
    public VariableMap getVariablesTyped(String taskId, boolean deserialize) {
        return TaskVariableOverrides.overridden(
                super.getVariablesTyped(taskId, deserialize), null, overridesAt(taskId));
    }

    @Override
    public VariableMap getVariablesTyped(String taskId, Collection<String> names, boolean deserialize) {
        return TaskVariableOverrides.overridden(
                super.getVariablesTyped(taskId, names, deserialize), names, overridesAt(taskId));
    }

    @Override
    @SuppressWarnings("unchecked") // the engine's method makes the same cast
    protected <T extends TypedValue> T getVariableTyped(
            String taskId, String name, boolean local, boolean deserialize) {
        T value = super.getVariableTyped(taskId, name, local, deserialize);
        return local ? value : (T) overridesAt(taskId).getOrDefault(name, value);
    }

    private Map<String, TypedValue> overridesAt(String taskId) {
        return commandExecutor.execute(context -> force.overridesAt(taskId, context));
    }

    @Override
    public void complete(String taskId, @Nullable Map<String, Object> variables) {
        new TaskAnswer(commandExecutor, transcript, stepVariables, taskId, variables).give(() -> {
            super.complete(taskId, variables);
            return taskId;
        });
    }

    @Override
    public VariableMap completeWithVariablesInReturn(
            String taskId, @Nullable Map<String, Object> variables, boolean deserialize) {
        return new TaskAnswer(commandExecutor, transcript, stepVariables, taskId, variables)
                .give(() -> super.completeWithVariablesInReturn(taskId, variables, deserialize));
    }

    @Override
    public void claim(String taskId, @Nullable String userId) {
        if (userId == null) {
            setAssignee(taskId, null);
        } else {
            commandExecutor.execute(new Claim(taskId, userId));
        }
    }

    @Override
    public void setAssignee(String taskId, @Nullable String userId) {
        commandExecutor.execute(new TaskHandover(taskId, userId, transcript));
    }

    @Override
    public void delegateTask(String taskId, String userId) {
        refusePeople(taskId, "delegate a task");
        super.delegateTask(taskId, userId);
    }

    @Override
    public void resolveTask(String taskId) {
        resolveTask(taskId, null);
    }

    @Override
    public void resolveTask(String taskId, @Nullable Map<String, Object> variables) {
        refusePeople(taskId, "resolve a task");
        super.resolveTask(taskId, variables);
    }

    @Override
    public void handleBpmnError(String taskId, String errorCode) {
        handleBpmnError(taskId, errorCode, null, null);
    }

    @Override
    public void handleBpmnError(String taskId, String errorCode, @Nullable String message) {
        handleBpmnError(taskId, errorCode, message, null);
    }

    @Override
    public void handleBpmnError(
            String taskId, String errorCode, @Nullable String message, @Nullable Map<String, Object> variables) {
        refusePeople(taskId, "raise an error at a task");
        super.handleBpmnError(taskId, errorCode, message, variables);
    }

    @Override
    public void handleEscalation(String taskId, String escalationCode) {
        handleEscalation(taskId, escalationCode, null);
    }

    @Override
    public void handleEscalation(String taskId, String escalationCode, @Nullable Map<String, Object> variables) {
        refusePeople(taskId, "escalate a task");
        super.handleEscalation(taskId, escalationCode, variables);
    }

    @Override
    public Comment createComment(String taskId, @Nullable String processInstanceId, String message) {
        commandExecutor.execute(context -> TaskComment.checkRight(taskId, context));
        return commandExecutor.execute(context -> {
            TaskComment.copyTo(transcript, taskId, message, context);
            return super.createComment(taskId, processInstanceId, message);
        });
    }

    @Override
    public Attachment createAttachment(
            String type,
            String taskId,
            @Nullable String processInstanceId,
            String name,
            String text,
            InputStream content) {
        commandExecutor.execute(context -> TaskComment.checkRight(taskId, context));
        return super.createAttachment(type, taskId, processInstanceId, name, text, content);
    }

    @Override
    public Attachment createAttachment(
            String type, String taskId, @Nullable String processInstanceId, String name, String text, String url) {
        commandExecutor.execute(context -> TaskComment.checkRight(taskId, context));
        return super.createAttachment(type, taskId, processInstanceId, name, text, url);
    }

    @Override
    public void deleteTaskAttachment(String taskId, String attachmentId) {
        commandExecutor.execute(context -> TaskComment.checkRight(taskId, context));
        super.deleteTaskAttachment(taskId, attachmentId);
    }

    /**
     * Refuses an operation by which a person could avoid answering. A BPMN error thrown by a person would look like the
     * failure of a step, and no decision would be recorded.
     */
    private void refusePeople(String taskId, String operation) {
        commandExecutor.execute(context -> {
            String person = context.getAuthenticatedUserId();
            if (person != null) {
                TaskEntity task = context.getTaskManager().findTaskById(taskId);
                throw RequestRefused.notAllowed(
                                "%s cannot %s. Answer the task, or unclaim it.".formatted(person, operation))
                        .inRun(task == null ? "" : TaskRun.runId(task));
            }
            return null;
        });
    }

    /**
     * Copies a person's comment on a task to the run's notes, where it can be read and searched. The engine shows comments
     * only at the task, which disappears once it is answered.
     */
    private static final class TaskComment {

        /** The maximum length of a comment. Leaves room in a note for the names of the person and the task. */
        static final int MAX_LENGTH = 3_400;

        /** Allows comments and attachments only from people who may answer the task. The engine has no such check. */
        static @Nullable Void checkRight(String taskId, CommandContext context) {
            String person = context.getAuthenticatedUserId();
            if (person == null) {
                return null;
            }
            TaskEntity task = context.getTaskManager().findTaskById(taskId);
            if (task == null) {
                throw RequestRefused.notNow("This task is closed, and accepts no more comments.");
            }
            if (!TaskRights.mayWork(task, context)) {
                throw RequestRefused.notAllowed("%s may not answer the task '%s', and so may not comment on it either."
                                .formatted(person, task.getName()))
                        .inRun(TaskRun.runId(task));
            }
            return null;
        }

        /**
         * Does nothing if the task belongs to no run, or does not exist. The engine reports a missing task itself.
         *
         * @throws RequestRefused if the comment is too long
         */
        static void copyTo(Transcript transcript, String taskId, String text, CommandContext context) {
            TaskEntity task = context.getTaskManager().findTaskById(taskId);
            String runId = task == null ? "" : TaskRun.runId(task);
            if (task == null || runId.isEmpty()) {
                return;
            }
            if (text.length() > MAX_LENGTH) {
                throw RequestRefused.wrong("The comment has %d characters, expected %d at the most."
                                .formatted(text.length(), MAX_LENGTH))
                        .inRun(runId);
            }
            String name = Objects.requireNonNullElse(task.getName(), task.getTaskDefinitionKey());
            String person = Objects.requireNonNullElse(context.getAuthenticatedUserId(), "");
            transcript.note(runId, person, "%s on the task '%s': %s".formatted(person, name, text));
        }
    }
}
