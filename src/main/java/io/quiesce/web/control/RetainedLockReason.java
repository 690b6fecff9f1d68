package io.quiesce.web.control;

/** Why a cluster is still locked although its run has ended. */
public enum RetainedLockReason {
    /** The clean-up is in progress. */
    cleaning("Cleaning up"),
    /** The clean-up failed and waits for a person. */
    stuck("Clean-up is stuck"),
    /** A command of the run may still be running on a node. */
    unknown("Effect unknown");

    private final String label;

    RetainedLockReason(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
