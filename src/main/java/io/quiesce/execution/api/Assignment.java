package io.quiesce.execution.api;

import io.quiesce.command.CommandRunner;
import java.time.Instant;
import java.util.Map;

/**
 * The inputs and the context of a step.
 *
 * @param runId the run's root process instance id
 * @param workId the id of this piece of work; unchanged when the work is repeated after a crash
 * @param step the id of the service task
 * @param person who started the run
 * @param inputs the task's variables at the time it was reached, as text. Any user who completes a task can write them,
 *     so destructive steps rely on the lease and the plan instead
 * @param round how often this piece of work has been postponed; 0 at first
 * @param since when this piece of work was created
 * @param runner sends commands and records each in the transcript
 */
public record Assignment(
        String runId,
        String workId,
        String step,
        String person,
        Map<String, String> inputs,
        int round,
        Instant since,
        CommandRunner runner) {

    public Assignment {
        inputs = Map.copyOf(inputs);
    }

    /** Returns a copy with the inputs replaced. */
    public Assignment with(Map<String, String> others) {
        return new Assignment(runId, workId, step, person, others, round, since, runner);
    }

    /**
     * One of the inputs.
     *
     * @throws IllegalArgumentException if the diagram does not give it
     */
    public String input(String name) {
        String value = inputs.get(name);
        if (value == null) {
            throw new IllegalArgumentException("%s needs the variable '%s'".formatted(step, name));
        }
        return value;
    }
}
