package io.quiesce.remote.ssh;

import org.jspecify.annotations.Nullable;

/**
 * An exec request, sent on a channel of its own.
 *
 * @param line the command line for the login shell
 * @param input the text for standard input
 * @param cap how many bytes of each stream to keep
 * @param startMarker the marker that precedes the command's output in both streams; null if all bytes are output
 */
record ExecRequest(
        String line, String input, int cap, @Nullable String startMarker) {

    ExecRequest(String line, String input, int cap) {
        this(line, input, cap, null);
    }

    /** Without the input, which may hold secrets. */
    @Override
    public String toString() {
        return line;
    }
}
