package io.quiesce.run.row;

/**
 * Whether a run goes on, reached an end of its diagram, was deleted from outside, or was plan-only and has its answer.
 */
public enum RunState {
    running,
    ended,
    deleted,
    planned
}
