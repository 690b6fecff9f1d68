package io.quiesce.run.execution;

import io.quiesce.record.transcript.Origin;
import io.quiesce.record.transcript.TranscribingRunner;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Builds the runners of one round of a step. It is implemented in {@code app.start}, the only package that may use SSH.
 */
public interface RunnerChain {

    /** Returns the part that records each command and then sends it, as long as this engine owns the step. */
    TranscribingRunner recorded(Origin origin, BooleanSupplier ownsStep);

    /** Runs the round with the runner that a step gets: the context's recording runner, wrapped in the command gate. */
    Outcome runGated(Run recorded, Step step, Function<Run, Outcome> round);
}
