package io.quiesce.runbooks;

import io.quiesce.transcript.Transcript;
import jakarta.ws.rs.core.Response.Status;
import java.util.Objects;
import java.util.Optional;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/**
 * A person's comment on a task. The engine shows comments only at the task, which disappears once it is answered.
 * Quiesce therefore copies the comment to the run's notes, where it can be read and searched.
 *
 * @param rootId the id of the run
 * @param task the name of the task
 */
record TaskComment(String rootId, String task, String person, String text) {

    /** The most characters of a comment. Leaves room in a note for the names of the person and the task. */
    static final int LONGEST = 3_400;

    /**
     * Returns empty if the task belongs to no run, or does not exist. The engine reports a missing task itself.
     *
     * @throws RequestRefused if the comment is too long
     */
    static Optional<TaskComment> of(String taskId, String text, CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        String rootId = task == null ? "" : TaskRun.of(task);
        if (task == null || rootId.isEmpty()) {
            return Optional.empty();
        }
        if (text.length() > LONGEST) {
            throw new RequestRefused(
                    Status.BAD_REQUEST,
                    rootId,
                    "The comment has %d characters, expected %d at the most.".formatted(text.length(), LONGEST));
        }
        return Optional.of(new TaskComment(
                rootId,
                Objects.requireNonNullElse(task.getName(), task.getTaskDefinitionKey()),
                Objects.requireNonNullElse(context.getAuthenticatedUserId(), ""),
                text));
    }

    void keepIn(Transcript transcript) {
        transcript.note(rootId, person, "%s on the task '%s': %s".formatted(person, task, text));
    }
}
