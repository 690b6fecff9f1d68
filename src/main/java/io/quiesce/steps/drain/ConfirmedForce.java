package io.quiesce.steps.drain;

import static io.quiesce.steps.support.StepFailureReason.NOT_CONFIRMED;

import io.quiesce.run.step.Failure;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.StepRefusedException;
import java.util.Set;

/** Enforces the two-person rule at the start of each step that forces something, such as a hard power-off. */
public final class ConfirmedForce {

    private ConfirmedForce() {}

    /**
     * Returns the objects that two people agreed to force. The step must leave all others alone.
     *
     * @throws StepRefusedException unless one person made this choice and another confirmed it
     */
    public static Set<String> objects(Run run, String choice) {
        String text = "Nobody chose '%s' and had it confirmed by a second person.".formatted(choice);
        return run.decisions()
                .findConfirmed(choice)
                .orElseThrow(() -> new StepRefusedException(
                        Failure.of(NOT_CONFIRMED, run.step(), text).withSkipMeaning("Nothing is forced.")))
                .objects();
    }
}
