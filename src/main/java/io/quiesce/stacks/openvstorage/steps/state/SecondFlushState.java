package io.quiesce.stacks.openvstorage.steps.state;

/** Whether a run must flush again before its nodes go. */
public enum SecondFlushState {
    /** No writer was seen since the last flush. */
    NOT_DUE,
    /** A guest or a client may have written since the last flush. */
    DUE,
    /** Like {@link #NOT_DUE}, and the last flush began after the patch. */
    DONE_AFTER_PATCH
}
