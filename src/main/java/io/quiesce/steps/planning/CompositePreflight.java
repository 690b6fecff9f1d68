package io.quiesce.steps.planning;

import io.quiesce.core.facts.PreflightResult;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PreflightStep;
import io.quiesce.run.step.Run;
import java.util.List;

/**
 * A pre-flight step whose plan consists of the plans of child runs, its parts. Repeating it starts new runs and may
 * merge their findings differently, so two such plans are compared part by part.
 */
public interface CompositePreflight extends PreflightStep {

    /** The id prefix of the checks that come from child plans. */
    String PART_CHECK = "part:";

    /** Whether an earlier round of this work item has begun the pre-flight checks. */
    boolean isUnderWay(Run run);

    /** Like {@link #run}, with the inputs that made the stored plan. */
    Outcome repeat(Run run);

    /** Returns the plan without the run ids and findings of its child plans. */
    PreflightResult withoutParts(PreflightResult plan);

    /** Returns what needs a new approval in the parts that both plans have. */
    List<PlanChange> changesOfParts(PreflightResult agreed, PreflightResult now);
}
