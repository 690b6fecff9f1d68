package io.quiesce.runs.history;

/** Whether a run goes on, reached an end of its diagram, or was deleted from outside. */
public enum RunState {
    running,
    ended,
    deleted
}
