package io.quiesce.runbooks.files;

/** Thrown when files go beyond a {@link Limit}. The message is one sentence that names the limit. */
public final class LimitExceededException extends RuntimeException {

    public static final String REMEDY = "Split it, or remove what the runbook does not need.";

    private static final long serialVersionUID = 1L;

    private final String file;

    LimitExceededException(String file, String message) {
        super(message);
        this.file = file;
    }

    /** The file at which the count went beyond the limit. */
    public String file() {
        return file;
    }
}
