package io.quiesce.access.tokens;

import org.springframework.http.HttpStatus;

/** A request about tokens cannot be met; the message is a sentence for the person who asked. */
final class TokenRefused extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final HttpStatus status;

    TokenRefused(HttpStatus status, String sentence) {
        super(sentence);
        this.status = status;
    }

    HttpStatus status() {
        return status;
    }

    String sentence() {
        return String.valueOf(getMessage());
    }
}
