package io.quiesce.remote.ssh;

import java.nio.charset.StandardCharsets;

/**
 * Makes {@code sh} run a command line, whatever the login shell is. An SSH server passes each line to the login shell.
 * But csh, tcsh and fish treat quotes, backslashes, newlines and exclamation marks differently from {@code sh}.
 *
 * <p>This class therefore writes such characters as octal escapes. It passes the escaped line to {@code sh} as one
 * argument. There, POSIX {@code printf %b} decodes the argument, and {@code eval} runs it.
 *
 * <p>{@code sudo} stays in the process list for as long as its command runs, and {@code pgrep -f} would match its
 * arguments. So it gets the line as the first line of its standard input, ahead of the command's own input.
 */
final class AnyShell {

    private static final String DECODE_AND_RUN = "exec sh -c 'eval \"$(printf %b \"$1\")\"' sh ";

    private static final String DECODE_AND_RUN_WITH_SUDO =
            "exec sh -c 'export QUIESCE_SH=\"$3\"; exec sh -c \"$1\" \"$2\"' sh"
                    + " '{ printf %s \"$QUIESCE_SH\"; echo; exec cat; } | exec sudo -n sh -c \"$0\"'"
                    + " 'read -r l; eval \"$(printf %b \"$l\")\"' ";

    private AnyShell() {}

    /** Returns a command that replaces any login shell with {@code sh} and runs {@code line} there. */
    static String line(String line, boolean sudo) {
        StringBuilder escaped = new StringBuilder();
        for (byte one : line.getBytes(StandardCharsets.UTF_8)) {
            if (isSafeInSingleQuotes(one)) {
                escaped.append((char) one);
            } else {
                escaped.append("\\0%03o".formatted(one & 0xFF));
            }
        }
        return (sudo ? DECODE_AND_RUN_WITH_SUDO : DECODE_AND_RUN) + "'" + escaped + "'";
    }

    private static boolean isSafeInSingleQuotes(byte one) {
        return one >= ' ' && one <= '~' && one != '\'' && one != '\\' && one != '!';
    }
}
