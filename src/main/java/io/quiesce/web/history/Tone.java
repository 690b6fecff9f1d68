package io.quiesce.web.history;

/** The status of a run or a cluster. It selects the icon, the colour and the label on the pages. */
public enum Tone {
    waits("Waiting for an answer"),
    work("Running"),
    good("Done"),
    remarks("Done, with warnings"),
    /** The label is that of an active run; see {@link RunFacts#label} for one that has ended. */
    bad("Stuck"),
    /** Neutral: not known to be good or bad. */
    over("Ended");

    private final String label;

    Tone(String word) {
        this.label = word;
    }

    public String label() {
        return label;
    }

    /** Whether the run reached its goal, with or without warnings. */
    public boolean isDone() {
        return this == good || this == remarks;
    }
}
