package io.quiesce.run.gate;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.run.step.Run;
import io.quiesce.run.step.Step;

/** A check of the gate that has to ask the node itself. It can only hold back what the other checks have let pass. */
public interface MachineCheck {

    /** Wraps the runner of the context for one round of the step. */
    CommandRunner guarded(Run run, Step step);
}
