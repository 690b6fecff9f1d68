package io.quiesce.core.command;

import java.util.List;
import java.util.regex.Pattern;

/** Builds shell lines in which every argument is quoted, so that no name can become a command. */
public final class CommandLine {

    /** The environment variable that holds the command's id in each of its processes. */
    public static final String MARK = "QUIESCE_COMMAND";

    /** The environment variable that marks a daemon as meant to stay, even though it descends from a command. */
    private static final String LEAVES = "QUIESCE_LEAVES";

    private static final Pattern HARMLESS = Pattern.compile("[A-Za-z0-9@%+:,./_-]+");

    private CommandLine() {}

    /** A program and its arguments as one shell line; each argument reaches the program unchanged. */
    public static String build(String program, String... arguments) {
        StringBuilder line = new StringBuilder(quote(program));
        for (String argument : arguments) {
            line.append(' ').append(quote(argument));
        }
        return line.toString();
    }

    /** As {@link #build(String, String...)}. */
    public static String build(String program, List<String> arguments) {
        return build(program, arguments.toArray(String[]::new));
    }

    /**
     * Like {@link #build(String, String...)}, for a program that starts a daemon which must keep running. Replaces {@link
     * #MARK} with another variable, so that {@link CommandRunner#stop} spares the daemon even
     * while the rest of the command is still running.
     */
    public static String leavingDaemon(String program, String... arguments) {
        return "env -u " + MARK + " " + LEAVES + "=1 " + build(program, arguments);
    }

    /**
     * Puts an argument in single quotes, unless it consists only of characters that are safe in a shell.
     *
     * @throws IllegalArgumentException if the text holds a NUL, which no argument can carry
     */
    public static String quote(String argument) {
        if (argument.indexOf('\0') >= 0) {
            throw new IllegalArgumentException("an argument holds a NUL character: " + argument.replace('\0', '?'));
        }
        if (HARMLESS.matcher(argument).matches()) {
            return argument;
        }
        return "'" + argument.replace("'", "'\\''") + "'";
    }
}
