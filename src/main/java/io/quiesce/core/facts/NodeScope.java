package io.quiesce.core.facts;

/** The nodes that a step may change. The plan turns that into names, and the gate refuses a change on any other node. */
public enum NodeScope {
    /** The step only reads. */
    NONE,
    /** The nodes that its task selects. The plan lists each of its commands. */
    SELECTED_BY_TASK,
    /** Each node of the cluster that the run has not left out. */
    CLUSTER,
    /** Only the node that the run takes out of its cluster. */
    LEAVING_NODE,
    /** The nodes whose guests the plan stops or starts. */
    GUEST_HOSTS,
    /** The nodes that the plan powers off. */
    POWERED_OFF,
    /** The nodes that the plan powers on. */
    POWERED_ON
}
