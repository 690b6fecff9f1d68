package io.quiesce.run.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of a diagram, split into the fields that the plan page shows. Nothing is truncated. A text that does not apply
 * is empty.
 *
 * @param name the name of its task
 * @param purpose what the command is for, if its step has several
 * @param pace on how many nodes it runs at a time, in words
 * @param when the condition under which it runs
 * @param repeats how often it runs, in words
 * @param parallel the parallel branch that it is in
 * @param after the preceding step, in older plans that list the row out of order
 * @param settings its further inputs, each with its label
 * @param status whether a step before the approval has run, in words
 * @param forceful whether it is reached only through a choice that a second person must confirm
 * @param mark how it differs from the shipped runbook: {@code added}, {@code changed} or {@code removed}
 * @param shipped what the shipped runbook has in place of a changed step
 * @param script null unless the command runs a script
 */
public record DrawnStep(
        String name,
        String purpose,
        String command,
        List<String> nodes,
        String pace,
        String when,
        String repeats,
        String parallel,
        String after,
        List<String> settings,
        String status,
        boolean forceful,
        String mark,
        String shipped,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable PlannedScript script) {

    public DrawnStep {
        nodes = List.copyOf(nodes);
        settings = List.copyOf(settings);
    }
}
