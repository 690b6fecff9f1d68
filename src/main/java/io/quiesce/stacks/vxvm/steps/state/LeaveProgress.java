package io.quiesce.stacks.vxvm.steps.state;

/** The progress of the leave. {@link #ASKED} is the point of no return. */
public enum LeaveProgress {
    NOT_ASKED,
    /** The request is about to be sent, was sent, or may have been sent. */
    ASKED,
    /** The node has accepted the request. */
    ACCEPTED,
    /** The node reports that it is out of the cluster. */
    OUT,
    /** This run rejoined the node, or restored it after an abandoned leave. Earlier leaves count as undone. */
    BACK
}
