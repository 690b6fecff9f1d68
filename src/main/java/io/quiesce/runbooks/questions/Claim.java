package io.quiesce.runbooks.questions;

import io.quiesce.core.refusal.RequestRefused;
import java.util.Optional;
import org.camunda.bpm.engine.impl.cmd.ClaimTaskCmd;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;
import org.jspecify.annotations.Nullable;

/**
 * People may claim a task only for themselves, and only if no other person has it. This keeps two people who claim at
 * the same moment from taking it from each other. Taking a task over is a separate request.
 */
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
            refusal(person, userId, task.getAssignee()).ifPresent(why -> {
                throw RequestRefused.notAllowed(why).inRun(TaskRun.runId(task));
            });
        }
    }

    /**
     * Returns why a claim is refused, as a sentence; empty if the claim is allowed.
     *
     * @param person the user who sends the request
     * @param claimant the user who would get the task
     * @param assignee the user who has the task; null if it is unassigned
     */
    static Optional<String> refusal(String person, String claimant, @Nullable String assignee) {
        if (!claimant.equals(person)) {
            return Optional.of("%s cannot claim a task for '%s': people claim tasks only for themselves."
                    .formatted(person, claimant));
        }
        if (assignee != null && !assignee.equals(person)) {
            return Optional.of("%s has claimed this task. Anyone who may answer it can take it over from %1$s."
                    .formatted(assignee));
        }
        return Optional.empty();
    }
}
