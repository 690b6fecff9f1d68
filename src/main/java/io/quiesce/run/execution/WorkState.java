package io.quiesce.run.execution;

enum WorkState {
    /** Waits for a free thread or for its due time. */
    QUEUED,
    /** A thread is running the step. */
    RUNNING,
    /** Its outcome is kept; the token has not moved yet. */
    ENDED,
    /** The token has moved. */
    CLOSED,
    /** Its step is gone: aborted, deleted, or overtaken by an event. */
    CANCELLED,
    /** The step threw, or its token could not be moved. A person has to intervene. */
    STUCK
}
