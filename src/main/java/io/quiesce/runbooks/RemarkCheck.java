package io.quiesce.runbooks;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/** Allows comments and attachments only from people who may answer the task. The engine has no such check. */
record RemarkCheck(String taskId) implements Command<@Nullable Void> {

    @Override
    public @Nullable Void execute(CommandContext context) {
        String person = context.getAuthenticatedUserId();
        if (person == null) {
            return null;
        }
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        if (task == null) {
            throw new RequestRefused(Status.CONFLICT, "This task is over, and takes no remarks any more.");
        }
        if (!TaskRights.mayWork(task, context)) {
            throw new RequestRefused(
                    Status.FORBIDDEN,
                    TaskRun.of(task),
                    "%s may not answer the task '%s', and so may not comment on it either."
                            .formatted(person, task.getName()));
        }
        return null;
    }
}
