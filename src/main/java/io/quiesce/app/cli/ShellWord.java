package io.quiesce.app.cli;

/** Quotes the arguments of commands that are printed for the user to copy. */
public final class ShellWord {

    private ShellWord() {}

    public static String quote(String value) {
        return value.matches("[\\w./:@+-]+") ? value : "'" + value.replace("'", "'\\''") + "'";
    }
}
