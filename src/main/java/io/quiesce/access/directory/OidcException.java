package io.quiesce.access.directory;

import io.quiesce.core.basics.SecretMask;
import java.util.Objects;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.http.HttpStatus;
import org.springframework.security.oauth2.core.OAuth2AuthenticationException;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;

/** The provider has not identified a person. The message is for the log, and {@link #sentence()} for the person. */
public final class OidcException extends RuntimeException {

    private static final long serialVersionUID = 1L;
    private static final int MAX_DETAIL = 400;

    enum Reason {
        PROVIDER_UNAVAILABLE(
                HttpStatus.SERVICE_UNAVAILABLE,
                "Single sign-on is not available; see the server log. Local accounts still work."),
        UNKNOWN_STATE(HttpStatus.BAD_REQUEST, "This login has expired, or began in another window. Try again."),
        DENIED_BY_PROVIDER(HttpStatus.UNAUTHORIZED, "The provider has refused this login."),
        INVALID_RESPONSE(
                HttpStatus.BAD_GATEWAY,
                "The provider did not confirm this login; see the server log. Local accounts still work.");

        private final HttpStatus status;
        private final String sentence;

        Reason(HttpStatus status, String sentence) {
            this.status = status;
            this.sentence = sentence;
        }
    }

    private final Reason reason;

    /** @param detail may hold text from outside, so it is cut to one line */
    OidcException(Reason reason, String detail) {
        super(oneLine(detail));
        this.reason = reason;
    }

    static OidcException of(Reason reason, String what, Exception failure) {
        Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
        String why =
                Objects.requireNonNullElse(root.getMessage(), root.getClass().getSimpleName());
        if (root instanceof OAuth2AuthorizationException refused) {
            why = refused.getError().toString();
        } else if (root instanceof OAuth2AuthenticationException refused) {
            why = refused.getError().toString();
        }
        return new OidcException(reason, what + ": " + why.strip());
    }

    Reason reason() {
        return reason;
    }

    public String sentence() {
        return reason.sentence;
    }

    public int status() {
        return reason.status.value();
    }

    private static String oneLine(String detail) {
        String line = SecretMask.KNOWN.hide(detail).replaceAll("[\\p{Cc}\\p{Zl}\\p{Zp}]+", " ");
        return line.substring(0, Math.min(line.length(), MAX_DETAIL));
    }
}
