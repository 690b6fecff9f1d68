package io.quiesce.runbooks.questions;

/**
 * One of the answers that the task accepts.
 *
 * @param value the value of the variable {@code decision}
 * @param label the name of the choice, in a word or two
 * @param cost the consequences of the choice
 * @param force whether the choice can cause a loss, and therefore needs two people
 * @param needsComment whether the choice is refused without a reason
 * @param whyNot why the choice is currently unavailable; empty if it is available
 */
public record OfferedChoice(
        String value, String label, String cost, boolean force, boolean needsComment, String whyNot) {

    OfferedChoice(String value, String label, String cost, boolean force, boolean needsComment) {
        this(value, label, cost, force, needsComment, "");
    }

    OfferedChoice refusedBecause(String reason) {
        return new OfferedChoice(value, label, cost, force, needsComment, reason);
    }

    /** Adds to the label of an approval when its plan starts. Other choices stay as they are. */
    public OfferedChoice starting(String when) {
        return value.equals("approve")
                ? new OfferedChoice(value, label + " and start " + when, cost, force, needsComment, whyNot)
                : this;
    }
}
