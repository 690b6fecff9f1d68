package io.quiesce.app.cli;

/** Ends a command with a message for the user, and without a stack trace. */
public final class CommandFailure extends RuntimeException implements Exit.Reason {

    private static final long serialVersionUID = 1L;

    private final int exitCode;

    private CommandFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    public static CommandFailure fault(String message) {
        return new CommandFailure(Exit.FAULT, message);
    }

    public static CommandFailure usage(String message) {
        return new CommandFailure(Exit.USAGE, message);
    }

    @Override
    public int exitCode() {
        return exitCode;
    }
}
