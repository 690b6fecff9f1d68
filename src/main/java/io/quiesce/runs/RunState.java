package io.quiesce.runs;

/** Whether a run goes on, reached an end of its diagram, or was deleted from outside. */
enum RunState {
    running,
    ended,
    deleted
}
