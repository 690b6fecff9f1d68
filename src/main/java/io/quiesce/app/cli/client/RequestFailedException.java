package io.quiesce.app.cli.client;

import io.quiesce.app.cli.Exit;
import io.quiesce.core.basics.ContinuationLines;

/** The server has refused a request, or has not answered it. */
final class RequestFailedException extends RuntimeException implements Exit.Reason {

    static final int NO_ANSWER = 0;

    private static final long serialVersionUID = 1L;

    private final int status;

    /** @param status the HTTP status, or {@link #NO_ANSWER} */
    RequestFailedException(int status, String message) {
        // the message may quote a user's text, whose further lines must not pass for Quiesce's own output
        super(ContinuationLines.marked(message));
        this.status = status;
    }

    @Override
    public int exitCode() {
        return status == 400 ? Exit.USAGE : Exit.FAULT;
    }

    int status() {
        return status;
    }

    /** Whether the server may be restarting. */
    boolean isTemporary() {
        return status == NO_ANSWER || status == 429 || status >= 500;
    }
}
