package io.quiesce.runbooks.questions;

import org.camunda.bpm.engine.impl.persistence.entity.ExecutionEntity;
import org.camunda.bpm.engine.impl.persistence.entity.TaskEntity;

/** Tells to which run a task belongs. */
final class TaskRun {

    private TaskRun() {}

    /** The run's id; empty for a task that somebody made without a run. */
    static String runId(TaskEntity task) {
        ExecutionEntity execution = task.getExecution();
        return execution == null ? "" : execution.getRootProcessInstanceId();
    }
}
