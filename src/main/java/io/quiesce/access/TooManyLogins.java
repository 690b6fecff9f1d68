package io.quiesce.access;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.rest.exception.RestException;

/** A password was not checked, because too many attempts wait already. Camunda's own login answers it with 429. */
public final class TooManyLogins extends RestException {

    private static final long serialVersionUID = 1L;

    public static final String SENTENCE = "Too many login attempts are waiting after wrong passwords."
            + " Your password was not checked. Try again in a few seconds.";

    TooManyLogins() {
        super(Status.TOO_MANY_REQUESTS, SENTENCE);
    }
}
