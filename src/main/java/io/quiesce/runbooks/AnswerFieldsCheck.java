package io.quiesce.runbooks;

import jakarta.ws.rs.core.Response.Status;
import java.util.Map;
import java.util.Set;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/** Refuses an answer of a person that breaks the {@link AnswerRule}. */
record AnswerFieldsCheck(String taskId, Map<String, @Nullable Object> answer) implements Command<@Nullable Void> {

    @Override
    public @Nullable Void execute(CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        if (task != null && task.getTaskDefinition() != null && context.getAuthenticatedUserId() != null) {
            TaskRights.require(task, context);
            Set<String> fields = TaskForm.of(task).map(TaskForm::fields).orElse(Set.of());
            AnswerRule.refusal(task.getName(), fields, answer).ifPresent(why -> {
                throw new RequestRefused(Status.BAD_REQUEST, TaskRun.of(task), why);
            });
        }
        return null;
    }
}
