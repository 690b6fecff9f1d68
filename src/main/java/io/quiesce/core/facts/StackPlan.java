package io.quiesce.core.facts;

import java.util.List;

/** The actions that the steps of a stack are going to take on one cluster. */
public interface StackPlan {

    String cluster();

    /** The fingerprint of the actions. */
    String hash();

    /** Returns one row for each action, for comparing two plans. */
    List<PlannedAction> actions();
}
