package io.quiesce.steps.children;

import io.quiesce.run.step.FailureReason;

/** Why a series stops and asks. */
public enum SeriesFailureReason implements FailureReason {
    /** A child run ended in another way than at an end with {@code result=good}. */
    CHILD_NOT_DONE,
    /** The start of a child run was refused. */
    CHILD_NOT_STARTED;

    @Override
    public String prefix() {
        return "series";
    }
}
