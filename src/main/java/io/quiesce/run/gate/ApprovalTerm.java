package io.quiesce.run.gate;

import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.function.Function;

/** Decides whether the approval of a run still holds. */
public interface ApprovalTerm {

    /**
     * Runs one round of a step, unless the run has missed its window. If the approval has ended, the round gets a runner
     * that sends no new change, and its outcome becomes the question for a person.
     */
    Outcome runWithin(Run run, Step step, Function<Run, Outcome> round);
}
