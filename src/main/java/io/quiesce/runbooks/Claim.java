package io.quiesce.runbooks;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.impl.cmd.ClaimTaskCmd;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/** Claims a task under the rules of {@link Claims}. The engine alone would let people claim for others. */
final class Claim extends ClaimTaskCmd {

    private static final long serialVersionUID = 1L;

    Claim(String taskId, String claimant) {
        super(taskId, claimant);
    }

    @Override
    protected void checkClaimTask(TaskEntity task, CommandContext context) {
        super.checkClaimTask(task, context);
        String person = context.getAuthenticatedUserId();
        if (person != null) {
            Claims.refusal(person, userId, task.getAssignee()).ifPresent(why -> {
                throw new RequestRefused(Status.FORBIDDEN, TaskRun.of(task), why);
            });
        }
    }
}
