package io.quiesce.access.directory;

import io.quiesce.audit.AuditEvent;
import io.quiesce.audit.AuditKind;
import io.quiesce.audit.AuditLog;
import java.util.Locale;
import java.util.Objects;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Records logins and failed logins in the audit log, which folds repeats. Thread-safe. */
@Component
public final class LoginEvents {

    public enum Door {
        PAGE("on the login page"),
        CAMUNDA("on Camunda's login page"),
        BASIC("by basic authentication"),
        TOKEN("with a token"),
        OIDC("by OpenID Connect"),
        /** The engine checks a password outside a login, such as before it is changed. */
        PASSWORD_CHECK("in a password check");

        private final String words;

        Door(String words) {
            this.words = words;
        }
    }

    public enum Failure {
        WRONG_PASSWORD,
        UNKNOWN_NAME,
        TOO_MANY_ATTEMPTS,
        DIRECTORY_UNAVAILABLE,
        TOKEN_NOT_ACTIVE,
        NOT_CONFIRMED
    }

    private final AuditLog audit;

    LoginEvents(AuditLog audit) {
        this.audit = audit;
    }

    /** Returns the address of the current request's client; empty outside a request. */
    public static String address() {
        return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                ? Objects.requireNonNullElse(current.getRequest().getRemoteAddr(), "")
                : "";
    }

    public void succeeded(Door door, String user) {
        audit.recordAtOnce(event(AuditKind.LOGIN, user, "Logged in " + door.words, door));
    }

    /**
     * @param name empty unless somebody has this name, since it may be a password in the wrong field
     * @param reason a {@link Failure}, a {@link NotAdmitted.Reason} or a constant of the caller's
     */
    public void failed(Door door, String name, Enum<?> reason) {
        String code = code(reason);
        String text = "Failed to log in %s: %s".formatted(door.words, code.replace('-', ' '));
        audit.recordAtOnce(event(AuditKind.LOGIN_FAILED, name, text, door).with("reason", code));
    }

    private static AuditEvent event(AuditKind kind, String person, String text, Door door) {
        return AuditEvent.of(kind, person, text).with("method", code(door)).with("address", address());
    }

    private static String code(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
