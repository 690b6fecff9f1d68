package io.quiesce.core.facts;

import java.util.List;

/** The acts that the steps of a stack are going to do on one cluster. */
public interface StackPlan {

    String cluster();

    /** The fingerprint of the acts. */
    String hash();

    /** Returns one row for each act, for comparing two plans. */
    List<PlannedAct> acts();
}
