package io.quiesce.steps.drawn;

import io.quiesce.core.command.Target;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Optional;

/** What nodes must pass before the hook {@code reboot.after} puts them back into service. */
interface HookGate {

    /** Returns empty if the hook may be sent. Otherwise returns another round for a while, and then a failure. */
    Optional<Outcome> check(Run run, List<Target> nodes);
}
