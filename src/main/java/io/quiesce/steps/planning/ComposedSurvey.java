package io.quiesce.steps.planning;

import io.quiesce.core.facts.Surveyed;
import io.quiesce.run.plan.PlanChange;
import io.quiesce.run.step.Outcome;
import io.quiesce.run.step.PlanSurvey;
import io.quiesce.run.step.StepContext;
import java.util.List;

/**
 * A survey whose plan is made of the plans of other runs. A repetition has new runs, and merges their findings in
 * another way, so two such plans are compared part by part.
 */
public interface ComposedSurvey extends PlanSurvey {

    /** Begins the id of each check that a part has made. */
    String PART_CHECK = "part:";

    /** Whether an earlier round of this piece of work has begun the survey. */
    boolean isUnderWay(StepContext context);

    /** Like {@link #run}, with the inputs that made the stored plan. */
    Outcome repeat(StepContext context);

    /** Returns a plan of this survey without the runs and the findings of its parts. */
    Surveyed withoutParts(Surveyed plan);

    /** Returns what needs a new approval in the parts that both plans have. */
    List<PlanChange> changesOfParts(Surveyed agreed, Surveyed now);
}
