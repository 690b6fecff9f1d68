package io.quiesce.runbooks.questions;

import org.camunda.bpm.engine.AuthorizationException;
import org.camunda.bpm.engine.impl.interceptor.CommandContext;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/** Asks the engine whether the authenticated person may work on a task. */
final class TaskRights {

    private TaskRights() {}

    /** Throws {@link AuthorizationException} if the person may not. */
    static void require(TaskEntity task, CommandContext context) {
        context.getProcessEngineConfiguration().getCommandCheckers().forEach(rights -> rights.checkTaskWork(task));
    }

    static boolean mayWork(TaskEntity task, CommandContext context) {
        try {
            require(task, context);
            return true;
        } catch (AuthorizationException noRight) {
            return false;
        }
    }
}
