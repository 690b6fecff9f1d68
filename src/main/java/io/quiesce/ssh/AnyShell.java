package io.quiesce.ssh;

import java.nio.charset.StandardCharsets;

/**
 * Makes {@code sh} run a command line, whatever the login shell is. An SSH server passes each line to the login shell.
 * But csh, tcsh and fish treat quotes, backslashes, newlines and exclamation marks differently from {@code sh}.
 *
 * <p>The line is therefore sent as one argument with these characters in octal. POSIX {@code printf %b} restores them.
 */
final class AnyShell {

    private static final String RUN = "exec sh -c 'eval \"$(printf %b \"$1\")\"' sh '";

    private AnyShell() {}

    /** Returns a command that replaces any login shell with {@code sh} and runs {@code line} there. */
    static String line(String line) {
        StringBuilder all = new StringBuilder(RUN);
        for (byte one : line.getBytes(StandardCharsets.UTF_8)) {
            if (one >= ' ' && one < 127 && one != '\'' && one != '\\' && one != '!') {
                all.append((char) one);
            } else {
                all.append("\\0%03o".formatted(one & 0xFF));
            }
        }
        return all.append('\'').toString();
    }
}
