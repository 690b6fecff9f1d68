package io.quiesce.remote.secrets;

/** A secret could not be fetched. The message is one clause without a full stop, and may be shown to anybody. */
public final class SecretUnavailableException extends Exception {

    private static final long serialVersionUID = 1L;

    public enum Fault {
        /** There is no such file, variable, program or name. */
        MISSING,
        UNREADABLE,
        EMPTY,
        TOO_LARGE,
        /** A value for commands is too short to be masked. */
        TOO_SHORT,
        /** The value is not UTF-8, or holds a NUL, which no environment variable can carry. */
        NOT_TEXT,
        /** The command ended with an exit code other than 0. */
        FAILED,
        TIMED_OUT,
        /** The calling thread was interrupted. Its flag is set. */
        INTERRUPTED
    }

    private final Fault fault;
    private final String errorOutput;

    SecretUnavailableException(Fault fault, String why) {
        this(fault, why, "");
    }

    SecretUnavailableException(Fault fault, String why, String errorOutput) {
        super(why);
        this.fault = fault;
        this.errorOutput = errorOutput;
    }

    public Fault fault() {
        return fault;
    }

    public String why() {
        return String.valueOf(getMessage());
    }

    /**
     * The last lines that a failed command wrote to standard error. They may hold a value that was never fetched and so
     * cannot be masked. Show them only on the terminal of somebody who could run the command anyway.
     */
    public String errorOutput() {
        return errorOutput;
    }
}
