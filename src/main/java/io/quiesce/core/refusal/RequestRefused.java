package io.quiesce.core.refusal;

import jakarta.ws.rs.core.Response.Status;
import java.util.Optional;
import org.camunda.bpm.engine.rest.exception.RestException;
import org.jspecify.annotations.Nullable;

/**
 * Refuses a request and leaves everything unchanged. The message is a sentence for whoever asked.
 *
 * <p>It extends {@link RestException}, because the engine's own routes answer any other exception with status 500.
 * Those routes send the simple name of this class to clients as {@code type}, so the name must not change.
 */
public final class RequestRefused extends RestException {

    private static final long serialVersionUID = 1L;
    private static final int MAX_DEPTH = 20;
    private static final int MAX_QUOTED = 200;

    /** Why a request is refused, which decides the HTTP status. */
    public enum Kind {
        WRONG(Status.BAD_REQUEST),
        /** The request is valid, but a cluster lock or a hold is in its way. Our own routes answer 409. */
        LOCKED(Status.BAD_REQUEST),
        NOT_ALLOWED(Status.FORBIDDEN),
        UNKNOWN(Status.NOT_FOUND),
        NOT_NOW(Status.CONFLICT),
        TOO_MANY(Status.TOO_MANY_REQUESTS),
        UNAVAILABLE(Status.SERVICE_UNAVAILABLE);

        private final Status ofEngine;

        Kind(Status ofEngine) {
            this.ofEngine = ofEngine;
        }
    }

    /**
     * What the list of refused attempts and the audit log need. A value that does not apply is empty.
     *
     * @param request describes the request, if other readers could not tell it from the message
     * @param brief the sentence for the audit log, if the message may quote a host
     */
    public record Attempt(String run, String cluster, String request, String brief, boolean isRecorded) {}

    private final Kind kind;
    private final transient Attempt attempt;

    public RequestRefused(Kind kind, String sentence) {
        this(kind, sentence, new Attempt("", "", "", "", false));
    }

    private RequestRefused(Kind kind, String sentence, Attempt attempt) {
        super(kind.ofEngine, sentence);
        this.kind = kind;
        this.attempt = attempt;
    }

    public static RequestRefused wrong(String sentence) {
        return new RequestRefused(Kind.WRONG, sentence);
    }

    public static RequestRefused unexpected(String parameter, String value, String expected) {
        return wrong("'%s' is '%s', expected %s.".formatted(parameter, quoted(value), expected));
    }

    public static RequestRefused unknown(String what, Object id) {
        return new RequestRefused(Kind.UNKNOWN, "There is no %s '%s'.".formatted(what, quoted(id.toString())));
    }

    public static RequestRefused notAllowed(String sentence) {
        return new RequestRefused(Kind.NOT_ALLOWED, sentence);
    }

    public static RequestRefused notNow(String sentence) {
        return new RequestRefused(Kind.NOT_NOW, sentence);
    }

    /** Shortens a value from a request, so that a message can quote it. */
    public static String quoted(String value) {
        return value.length() <= MAX_QUOTED ? value : value.substring(0, MAX_QUOTED) + "…";
    }

    /** Finds the refusal in a chain of causes. The engine wraps the exceptions of steps and listeners. */
    public static Optional<RequestRefused> findInCauses(Throwable problem) {
        @Nullable Throwable cause = problem;
        for (int depth = 0; cause != null && depth < MAX_DEPTH; depth++) {
            if (cause instanceof RequestRefused refusal) {
                return Optional.of(refusal);
            }
            cause = cause.getCause();
        }
        return Optional.empty();
    }

    public RequestRefused inRun(String run) {
        return with(new Attempt(run, attempt.cluster, attempt.request, attempt.brief, attempt.isRecorded));
    }

    /** Marks it as the refusal to start this runbook. */
    public RequestRefused forStart(String runbookName, String cluster) {
        return with(new Attempt(attempt.run, cluster, runbookName + ", " + cluster, attempt.brief, attempt.isRecorded));
    }

    public RequestRefused withBrief(String brief) {
        return with(new Attempt(attempt.run, attempt.cluster, attempt.request, brief, attempt.isRecorded));
    }

    /** Says that the attempt is recorded already, so that no handler records it again. */
    public RequestRefused asRecorded() {
        return with(new Attempt(attempt.run, attempt.cluster, attempt.request, attempt.brief, true));
    }

    private RequestRefused with(Attempt other) {
        return new RequestRefused(kind, sentence(), other);
    }

    public Kind kind() {
        return kind;
    }

    public Attempt attempt() {
        return attempt;
    }

    /** Returns the HTTP status on our own routes. */
    public int status() {
        return (kind == Kind.LOCKED ? Status.CONFLICT : kind.ofEngine).getStatusCode();
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
