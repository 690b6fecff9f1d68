package io.quiesce.access.directory;

import io.quiesce.record.audit.AuditEvent;
import io.quiesce.record.audit.AuditKind;
import io.quiesce.record.audit.AuditLog;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/** Records logins and failed logins in the audit log, which collapses repeats. Thread-safe. */
@Component
public final class LoginEvents {

    public enum LoginMethod {
        PAGE("on the login page"),
        CAMUNDA("on Camunda's login page"),
        BASIC("by basic authentication"),
        TOKEN("with a token"),
        OIDC("by OpenID Connect"),
        /** The engine checks a password outside a login, such as before it is changed. */
        PASSWORD_CHECK("in a password check");

        private final String words;

        LoginMethod(String words) {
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

    private static final Pattern ADDRESS = Pattern.compile("[0-9a-fA-F:.\\[\\]]{0,53}(%\\w{1,16})?");

    private final AuditLog audit;

    LoginEvents(AuditLog audit) {
        this.audit = audit;
    }

    /** Returns the address of the current request's client; empty outside a request. */
    public static String address() {
        String given = RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes current
                ? Objects.requireNonNullElse(current.getRequest().getRemoteAddr(), "")
                : "";
        // it may come from X-Forwarded-For, which can be any text
        return ADDRESS.matcher(given).matches() ? given : "invalid";
    }

    public void succeeded(LoginMethod method, String user) {
        audit.recordAtOnce(event(AuditKind.LOGIN, user, "Logged in " + method.words, method));
    }

    /**
     * @param name empty unless somebody has this name, since it may be a password in the wrong field
     * @param reason a {@link Failure}, a {@link NotAdmittedException.Reason} or a constant of the caller's
     * @return false if the failure is only counted, as a repeat
     */
    public boolean failed(LoginMethod method, String name, Enum<?> reason) {
        String code = code(reason);
        String text = "Failed to log in %s: %s".formatted(method.words, code.replace('-', ' '));
        return audit.recordAtOnce(
                event(AuditKind.LOGIN_FAILED, name, text, method).with("reason", code));
    }

    public void loggedOut(String user) {
        audit.recordAtOnce(AuditEvent.of(AuditKind.LOGOUT, user, "Logged out").with("address", address()));
    }

    /** For a session that Quiesce has ended. */
    public void wasLoggedOut(String user) {
        audit.recordAtOnce(
                AuditEvent.of(AuditKind.LOGOUT, user, "Was logged out, because the password or the account has changed")
                        .with("address", address()));
    }

    private static AuditEvent event(AuditKind kind, String person, String text, LoginMethod method) {
        return AuditEvent.of(kind, person, text).with("method", code(method)).with("address", address());
    }

    private static String code(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
