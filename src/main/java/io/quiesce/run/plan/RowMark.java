package io.quiesce.run.plan;

/** How a command of the plan differs from the shipped runbook or phase of the same id. */
public enum RowMark {
    NONE(""),
    ADDED("added"),
    CHANGED("changed"),
    /** Only the shipped diagram has the command. It does not run. */
    REMOVED("removed");

    private final String label;

    RowMark(String label) {
        this.label = label;
    }

    public String label() {
        return label;
    }
}
