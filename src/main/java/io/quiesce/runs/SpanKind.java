package io.quiesce.runs;

/** The kinds of span in a run's timeline. */
enum SpanKind {
    step,
    task,
    phase
}
