package io.quiesce.run.step;

/** The type of a step's input. Diagrams store every type as text. */
public enum InputKind {
    /** Any text that the input's pattern allows. An expression must match the pattern too. */
    TEXT("", "has the wrong format"),
    /** An ISO-8601 duration with whole numbers, such as {@code PT30M}. */
    DURATION(
            "P(?=[0-9T])([0-9]+D)?(T(?=[0-9])([0-9]+H)?([0-9]+M)?([0-9]+S)?)?",
            "is not an ISO-8601 duration such as PT30M"),
    /** One of a few words. */
    CHOICE("", "is not one of the choices"),
    /** The name of a variable that the step sets, as it stands in the diagram. */
    NAME("[A-Za-z][A-Za-z0-9_]{0,63}", "is not a name of letters, digits and '_' that begins with a letter"),
    /** A whole number from 0. */
    NUMBER("[0-9]{1,9}", "is not a whole number"),
    /** A node selection: {@code all}, {@code node}, a role or names. Must be literal, as users can write variables. */
    NODES(
            "[A-Za-z0-9][A-Za-z0-9._-]*( *, *[A-Za-z0-9][A-Za-z0-9._-]*)*",
            "is not 'all', 'node', a role, or names of nodes separated by commas");

    /** The regex for a whole literal value, in the syntax that Java and the Modeler share. Empty allows anything. */
    public final String pattern;

    public final String message;

    InputKind(String pattern, String message) {
        this.pattern = pattern;
        this.message = message;
    }

    /** Whether the engine may compute the value. */
    public boolean mayBeExpression() {
        return this != TEXT && this != NODES && this != NAME;
    }
}
