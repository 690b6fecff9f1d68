package io.quiesce.runbooks.forms;

/** A value that the decision can have. The name is a word or two; the cost tells the consequences. */
public record FormChoice(String value, String name, String cost) {

    /** An option's label is its name, optionally followed by a colon and its cost. */
    static String nameIn(String label) {
        int colon = label.indexOf(':');
        return colon < 0 ? label : label.substring(0, colon).strip();
    }
}
