package io.quiesce.runbooks.questions;

import io.quiesce.core.refusal.RequestRefused;
import io.quiesce.record.transcript.Transcript;
import java.util.Objects;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/**
 * Copies a person's comment on a task to the run's notes, where it can be read and searched. The engine shows comments
 * only at the task, which disappears once it is answered.
 */
final class TaskComment {

    /** The maximum length of a comment. Leaves room in a note for the names of the person and the task. */
    static final int MAX_LENGTH = 3_400;

    private TaskComment() {}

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
