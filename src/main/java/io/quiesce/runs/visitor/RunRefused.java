package io.quiesce.runs.visitor;

import org.springframework.http.HttpStatus;

/** A request about runs cannot be answered; the message is a sentence for the person who asked. */
public final class RunRefused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final HttpStatus status;
    private final boolean recorded;

    private RunRefused(HttpStatus status, String sentence) {
        this(status, sentence, false);
    }

    private RunRefused(HttpStatus status, String sentence, boolean recorded) {
        super(sentence);
        this.status = status;
        this.recorded = recorded;
    }

    public static RunRefused unknown(String what, Object id) {
        return new RunRefused(HttpStatus.NOT_FOUND, "There is no %s '%s'.".formatted(what, id));
    }

    public static RunRefused deleted(String sentence) {
        return new RunRefused(HttpStatus.NOT_FOUND, sentence);
    }

    public static RunRefused notAllowed(String sentence) {
        return new RunRefused(HttpStatus.FORBIDDEN, sentence);
    }

    public static RunRefused wrong(String sentence) {
        return new RunRefused(HttpStatus.BAD_REQUEST, sentence);
    }

    public static RunRefused unexpected(String parameter, String value, String expected) {
        return wrong("'%s' is '%s', expected %s.".formatted(parameter, value, expected));
    }

    public static RunRefused notNow(String sentence) {
        return new RunRefused(HttpStatus.CONFLICT, sentence);
    }

    /** Passes on a refusal of the engine, which has recorded the attempt. */
    public static RunRefused byEngine(String sentence) {
        return new RunRefused(HttpStatus.CONFLICT, sentence, true);
    }

    public boolean isRecorded() {
        return recorded;
    }

    public HttpStatus status() {
        return status;
    }

    public String sentence() {
        return String.valueOf(getMessage());
    }
}
