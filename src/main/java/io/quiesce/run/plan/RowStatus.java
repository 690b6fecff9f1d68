package io.quiesce.run.plan;

/** Whether a command of the plan has run by the time of the approval. */
public enum RowStatus {
    TO_COME(""),
    RAN("run already"),
    /** It is drawn before the approval, and was refused or bypassed there. */
    NOT_RUN("not run");

    private final String label;

    RowStatus(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
