package io.quiesce.steps.planning;

import io.quiesce.run.lease.WaitingRun;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.StepContext;
import java.util.List;
import java.util.Optional;

/** What {@link RenewOldPlan} does for a {@link WaitingRun}. */
public interface LateStart {

    /** The bean name of the step at which such a run waits. */
    String STEP = "renewOldPlan";

    Optional<WaitingRun> of(String runId);

    /** Takes the cluster lock if it is time. Returns empty once the run holds it, and otherwise the next round. */
    Optional<Outcome> awaitLock(StepContext context, WaitingRun run);

    /** Returns what has happened while the run waited, and needs a person although the plan is the same. */
    List<PlanChange> eventsSinceStart(WaitingRun run);

    /** From now on the run is like any other. */
    void begin(String runId);
}
