package io.quiesce.run.gate;

import io.quiesce.run.step.Failure;
import io.quiesce.run.step.FailureReason;
import io.quiesce.run.step.StepRefusedException;

/** Why the gate refuses a command. No answer of a person lets the command pass: Skip only leaves the step out. */
public enum GateRefusal implements FailureReason {
    /** The run is plan-only or a status run, so it can send no change. */
    READ_ONLY_RUN,
    /** The run has no plan, or nobody has approved it. */
    PLAN_NOT_APPROVED,
    /** The cluster needs a second person, and nobody has released the edited runbook. */
    NOT_RELEASED,
    /** The stored plan or its fingerprint is not the approved one. */
    PLAN_ALTERED,
    /** The plan is not for the cluster that the run has locked. */
    PLAN_FOR_OTHER_CLUSTER,
    /** The approved plan does not list what the step would do. */
    NOT_IN_PLAN;

    @Override
    public String prefix() {
        return "step";
    }

    public StepRefusedException because(String why) {
        return because("Check the plan", why);
    }

    /** @param title the name under which people see the failure */
    public StepRefusedException because(String title, String why) {
        return new StepRefusedException(
                Failure.of(this, title, why)
                        .withSkipMeaning(
                                "This step sends nothing. Each later step is checked in the same way, and may be refused too."));
    }
}
