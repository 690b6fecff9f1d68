package io.quiesce.runbooks.questions;

import io.quiesce.record.transcript.Transcript;
import org.camunda.bpm.engine.history.UserOperationLogEntry;
import org.camunda.bpm.engine.impl.cmd.AssignTaskCmd;
import org.camunda.bpm.engine.impl.interceptor.Command;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/**
 * Gives a task back or takes it over. Anyone who may answer the task may do both, because its assignee may have gone
 * home. Giving it to another person needs the engine's right to assign tasks, which only administrators have.
 *
 * @param to the new assignee; null to leave the task unassigned
 */
record TaskHandover(String taskId, @Nullable String to, Transcript transcript) implements Command<@Nullable Void> {

    @Override
    public @Nullable Void execute(CommandContext context) {
        TaskEntity task = context.getTaskManager().findTaskById(taskId);
        String person = context.getAuthenticatedUserId();
        if (task == null || person == null) {
            return assign(context);
        }
        String before = task.getAssignee();
        if (to == null || to.equals(person)) {
            take(task, context);
        } else {
            assign(context);
        }
        String run = TaskRun.runId(task);
        if (!run.isEmpty()) {
            HolderChange change = new HolderChange(person, task.getName(), before, to);
            change.note().ifPresent(text -> transcript.note(run, person, text));
        }
        return null;
    }

    @SuppressWarnings("NullAway") // the engine uses null for no assignee
    private @Nullable Void assign(CommandContext context) {
        return new AssignTaskCmd(taskId, to).execute(context);
    }

    @SuppressWarnings("NullAway") // the engine uses null for no assignee
    private void take(TaskEntity task, CommandContext context) {
        TaskRights.require(task, context);
        task.setAssignee(to);
        task.triggerUpdateEvent();
        task.logUserOperation(UserOperationLogEntry.OPERATION_TYPE_ASSIGN);
    }
}
