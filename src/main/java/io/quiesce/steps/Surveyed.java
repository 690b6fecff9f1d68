package io.quiesce.steps;

import io.quiesce.plan.Finding;
import io.quiesce.plan.PlannedAct;
import java.util.List;

/** The result of a survey, stored as the plan of a run. */
public interface Surveyed {

    /** The cluster that the plan is for. */
    String cluster();

    /** The fingerprint of what is going to be done. */
    String hash();

    /** Returns the planned acts, one row each, for comparing two plans. */
    List<PlannedAct> acts();

    /** Returns the findings that a person should read before approving. */
    List<Finding> findings();
}
