package io.quiesce.app.cli;

/** The exit codes of all commands. */
public final class Exit {

    public static final int OK = 0;

    /** A problem was found, or a run did not succeed. */
    public static final int FAULT = 1;

    public static final int USAGE = 2;

    /** An exception whose message is written for the user. It ends a command without a stack trace. */
    public interface Reason {
        int exitCode();
    }

    private Exit() {}
}
