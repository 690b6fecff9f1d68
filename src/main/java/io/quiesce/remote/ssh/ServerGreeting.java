package io.quiesce.remote.ssh;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;

/**
 * Notices the line with which sshd drops a connection before its version ({@code drop_connection} in OpenSSH's
 * {@code sshd.c}). sshj reads such lines byte by byte, and discards them.
 */
final class ServerGreeting extends FilterInputStream {

    /** The first is for {@code PerSourcePenalties} and {@code MaxStartups}, the second is that of older servers. */
    private static final Set<String> REFUSALS = Set.of("Not allowed at this time\r\n", "Exceeded MaxStartups\r\n");

    private static final int MAX_LENGTH = 32;

    static final class ThrottledException extends IOException {
        private static final long serialVersionUID = 1L;

        ThrottledException(String line) {
            super(line);
        }
    }

    private final StringBuilder beginning = new StringBuilder();

    ServerGreeting(InputStream in) {
        super(in);
    }

    @Override
    public int read() throws IOException {
        int next = super.read();
        if (beginning.length() < MAX_LENGTH
                && REFUSALS.contains(beginning.append((char) next).toString())) {
            throw new ThrottledException(beginning.toString().strip());
        }
        return next;
    }

    /** Looks for a refusal in what has arrived unread. */
    void readPending() throws IOException {
        while (beginning.length() < MAX_LENGTH && available() > 0) {
            var unused = read();
        }
    }
}
