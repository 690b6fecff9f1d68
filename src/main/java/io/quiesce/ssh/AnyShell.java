package io.quiesce.ssh;

import java.nio.charset.StandardCharsets;

/**
 * Makes {@code sh} run a command line, whatever the login shell is. An SSH server passes each line to the login shell.
 * But csh, tcsh and fish treat quotes, backslashes, newlines and exclamation marks differently from {@code sh}.
 *
 * <p>This class therefore writes such characters as octal escapes. It passes the escaped line to {@code sh} as one
 * argument. There, POSIX {@code printf %b} decodes the argument, and {@code eval} runs it.
 */
final class AnyShell {

    private static final String DECODE_AND_RUN = "exec sh -c 'eval \"$(printf %b \"$1\")\"' sh ";

    private AnyShell() {}

    /** Returns a command that replaces any login shell with {@code sh} and runs {@code line} there. */
    static String line(String line) {
        StringBuilder escaped = new StringBuilder();
        for (byte one : line.getBytes(StandardCharsets.UTF_8)) {
            if (isSafeInSingleQuotes(one)) {
                escaped.append((char) one);
            } else {
                escaped.append("\\0%03o".formatted(one & 0xFF));
            }
        }
        return DECODE_AND_RUN + "'" + escaped + "'";
    }

    private static boolean isSafeInSingleQuotes(byte one) {
        return one >= ' ' && one <= '~' && one != '\'' && one != '\\' && one != '!';
    }
}
