package io.quiesce.access.directory;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.rest.exception.RestException;

/** A login failed, but not for a wrong password. Each login form answers with this status and message. */
public final class DirectoryRefusal extends RestException {

    private static final long serialVersionUID = 1L;

    private DirectoryRefusal(Status status, String sentence) {
        super(status, sentence);
    }

    public static DirectoryRefusal unavailable() {
        return new DirectoryRefusal(
                Status.SERVICE_UNAVAILABLE,
                "The directory is not available, so your password was not checked. Local accounts still work.");
    }

    public static DirectoryRefusal of(NotAdmitted refused) {
        return new DirectoryRefusal(Status.FORBIDDEN, String.valueOf(refused.getMessage()));
    }
}
