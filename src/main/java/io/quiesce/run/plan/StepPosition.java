package io.quiesce.run.plan;

import java.util.List;

/**
 * One service task of a runbook or of a phase that it calls.
 *
 * @param path the ids of the calls that lead to the task, then the id of the task
 * @param step the bean name, with the group of nodes if it takes one, such as {@code powerOffNodes:masters}
 * @param exceptional whether a run reaches it only through a boundary event or an event sub-process
 */
public record StepPosition(List<String> path, String step, boolean exceptional) {

    public StepPosition {
        path = List.copyOf(path);
    }
}
