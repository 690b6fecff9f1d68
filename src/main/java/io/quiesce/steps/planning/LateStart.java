package io.quiesce.steps.planning;

import io.quiesce.run.lock.WaitingRun;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.Run;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lets {@link RenewOldPlan} hold a {@link WaitingRun} until its start time and take its cluster lock. */
public interface LateStart {

    /** The bean name of the step at which such a run waits. */
    String STEP = "renewOldPlan";

    Optional<WaitingRun> findWaiting(String runId);

    /** Whether a downtime has ended the approval, so that the run asks for a new one without waiting for its time. */
    boolean asksAgainNow(Run run, WaitingRun waiting);

    /** Takes the cluster lock if it is time. Returns empty once the run holds it, and otherwise the next round. */
    Optional<Outcome> awaitLock(Run run, WaitingRun waiting);

    /** Returns the events during the wait that need a new approval even if the plan is unchanged. */
    List<PlanChange> eventsSinceStart(WaitingRun waiting);

    /** Ends the run and tells people, unless it has begun or ended meanwhile. */
    void endAsMissed(String runId, Function<WaitingRun, String> why);

    /** Ends the waiting state, so that the run may send changes. */
    void begin(WaitingRun waiting);
}
