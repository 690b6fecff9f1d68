package io.quiesce.runbooks;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/**
 * Refuses task operations by which a person could avoid answering. A BPMN error thrown by a person would look like the
 * failure of a step, and no decision would be recorded.
 *
 * @param operation the refused operation, such as "delegate a task"
 */
record NotForPeople(String taskId, String operation) implements Command<@Nullable Void> {

    @Override
    public @Nullable Void execute(CommandContext context) {
        String person = context.getAuthenticatedUserId();
        if (person != null) {
            TaskEntity task = context.getTaskManager().findTaskById(taskId);
            throw new RequestRefused(
                    Status.FORBIDDEN,
                    task == null ? "" : TaskRun.of(task),
                    "%s cannot %s. People answer a task, or give it back.".formatted(person, operation));
        }
        return null;
    }
}
