package io.quiesce.core.database;

/** Refuses to start the lab on a database not known to be a lab's. The message is for the person starting it. */
public final class NotALabDatabaseException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    NotALabDatabaseException(String address) {
        super(
                "No inventory is named, so the lab would start. But the database %s has been in use, and is not known to be a lab's."
                        .formatted(address));
    }
}
