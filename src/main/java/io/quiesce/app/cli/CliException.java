package io.quiesce.app.cli;

/** Ends a command with a message for the user, and without a stack trace. */
public final class CliException extends RuntimeException implements Exit.Reason {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private CliException(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public static CliException fault(String message) {
        return new CliException(Exit.FAULT, message);
    }

    public static CliException usage(String message) {
        return new CliException(Exit.USAGE, message);
    }

    @Override
    public int exitCode() {
        return exitCode;
    }
}
