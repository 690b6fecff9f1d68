package io.quiesce.runbooks.refusals;

import jakarta.ws.rs.core.Response.Status;
import org.camunda.bpm.engine.rest.exception.RestException;

/**
 * Thrown when a person's request to the engine is refused. Extends {@link RestException} because the engine's REST API
 * would otherwise respond with status 500.
 */
public final class RequestRefused extends RestException implements Refusal {

    private static final long serialVersionUID = 1L;

    private final String run;
    private final boolean forLock;

    /** Refuses a request that is about no run. */
    public RequestRefused(Status status, String sentence) {
        this(status, "", sentence);
    }

    public RequestRefused(Status status, String run, String sentence) {
        super(status, sentence);
        this.run = run;
        this.forLock = false;
    }

    /** Wraps a refusal that a step or a rule threw deep inside the engine. */
    RequestRefused(Refusal refusal, Exception problem) {
        super(
                refusal.isForGroups() ? Status.FORBIDDEN : Status.BAD_REQUEST,
                problem,
                String.valueOf(refusal.getMessage()));
        this.run = refusal.run();
        this.forLock = refusal.isForLock();
    }

    @Override
    public String run() {
        return run;
    }

    @Override
    public boolean isForLock() {
        return forLock;
    }
}
