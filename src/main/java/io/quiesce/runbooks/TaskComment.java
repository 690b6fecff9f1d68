package io.quiesce.runbooks;

import io.quiesce.transcript.Transcript;
import jakarta.ws.rs.core.Response.Status;
import java.util.Objects;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * Copies a person's comment on a task to the run's notes, where it can be read and searched. The engine shows comments
 * only at the task, which disappears once it is answered.
 */
final class TaskComment {

    /** The most characters of a comment. Leaves room in a note for the names of the person and the task. */
    static final int LONGEST = 3_400;

    private TaskComment() {}

    /**
     * Does nothing if the task belongs to no run, or does not exist. The engine reports a missing task itself.
     *
     * @throws RequestRefused if the comment is too long
     */
    static void copyTo(Transcript transcript, String taskId, String text, CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        String rootId = task == null ? "" : TaskRun.of(task);
        if (task == null || rootId.isEmpty()) {
            return;
        }
        if (text.length() > LONGEST) {
            throw new RequestRefused(
                    Status.BAD_REQUEST,
                    rootId,
                    "The comment has %d characters, expected %d at the most.".formatted(text.length(), LONGEST));
        }
        String name = Objects.requireNonNullElse(task.getName(), task.getTaskDefinitionKey());
        String person = Objects.requireNonNullElse(context.getAuthenticatedUserId(), "");
        transcript.note(rootId, person, "%s on the task '%s': %s".formatted(person, name, text));
    }
}
