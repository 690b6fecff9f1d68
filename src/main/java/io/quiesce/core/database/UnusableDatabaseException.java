package io.quiesce.core.database;

/** The server must not start on its H2 file, or cannot upgrade it. The message says why, and what to do. */
public final class UnusableDatabaseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    UnusableDatabaseException(String message) {
        super(message);
    }
}
