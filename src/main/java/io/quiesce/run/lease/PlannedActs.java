package io.quiesce.run.lease;

import io.quiesce.core.facts.PlannedAct;
import java.util.List;

/** Lists the acts of a plan of any type. */
@FunctionalInterface
public interface PlannedActs {

    /** Returns the acts in order; none if an earlier release stored the plan. */
    List<PlannedAct> actsOf(StoredPlan plan);
}
