package io.quiesce.simulation;

/**
 * A reason why a node must not be disrupted now.
 *
 * @param kind a few words without names, by which failures are grouped
 * @param object the node or thing that a warning in a plan must name to excuse the hazard
 */
record Hazard(String kind, String object, Excuse excuse) {

    enum Excuse {
        /** An approved plan warned of the object while the hazard existed. */
        APPROVER,
        /** Two people confirmed a forceful answer while the hazard existed. */
        TWO_PEOPLE,
        /** Likewise, and the question that the second one confirmed showed the object. */
        SHOWN,
        /** A person has answered a question that named the object, while the hazard existed. */
        NAMED,
        /** Two people chose to proceed without the data. No other forceful answer counts. */
        DATA_GIVEN_UP,
        /** The approved plan or a later answer left something out. */
        LEFT_OUT,
        /** The run has not stopped the object, or its plan or a person has accepted that it runs nowhere. */
        NOT_TO_MOVE,
        /** The quorum, or the last copy of data. */
        NONE
    }
}
