package io.quiesce.run.execution;

/** A connection pooler runs in transaction mode. The message is for the person who starts the engine. */
public final class SharedSessionsException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    SharedSessionsException() {
        super("The database is behind a connection pooler in transaction mode. Two engines could then take each"
                + " other's name.");
    }
}
