package io.quiesce.runbooks.refusals;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.rest.exception.RestException;

/**
 * Thrown when an answer arrives after the run has stopped waiting for it. The message says what happened first. Extends
 * {@link RestException} because the engine's REST API would otherwise respond with status 500.
 */
public final class DecisionTooLate extends RestException implements Refusal {

    private static final long serialVersionUID = 1L;

    private final String run;

    public DecisionTooLate(String sentence, Exception cause) {
        this(sentence, "", cause);
    }

    public DecisionTooLate(String sentence, String run, Exception cause) {
        super(Status.CONFLICT, cause, sentence);
        this.run = run;
    }

    @Override
    public String run() {
        return run;
    }
}
