package io.quiesce.web.evidence;

/** The kinds of span in a run's timeline. */
public enum SpanKind {
    step,
    task,
    phase
}
