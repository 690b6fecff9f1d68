package io.quiesce.access.directory;

import io.quiesce.access.directory.LoginEvents.LoginMethod;
import io.quiesce.access.directory.OidcException.Reason;
import io.quiesce.access.directory.OidcProvider.Identified;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;

/** Leads a browser to the provider and back. Thread-safe. */
public final class OidcLogin {

    public static final String BEGIN = "/login/oidc";
    public static final String CALLBACK = "/login/oidc/callback";

    private static final String PENDING = "quiesce.oidc-login";
    private static final String ID_TOKEN = "quiesce.oidc-id-token";

    private static final Logger log = LoggerFactory.getLogger(OidcLogin.class);

    private record Pending(OAuth2AuthorizationRequest sent, String to) {}

    private final OidcSettings settings;
    private final SsoSettings sso;
    private final String home;
    private final OidcProvider provider;
    private final Confirmations confirmations;
    private final DirectoryAccounts accounts;
    private final LoginEvents events;

    OidcLogin(
            OidcSettings settings,
            SsoSettings sso,
            String home,
            OidcProvider provider,
            Confirmations confirmations,
            DirectoryAccounts accounts,
            LoginEvents events) {
        this.settings = settings;
        this.sso = sso;
        this.home = home;
        this.provider = provider;
        this.confirmations = confirmations;
        this.accounts = accounts;
        this.events = events;
    }

    public String label() {
        return settings.label();
    }

    /**
     * Returns the address of the provider's login page. The browser's session remembers the request.
     *
     * @throws OidcException if the provider is not available
     */
    public String begin(HttpServletRequest request, String to) {
        try {
            OAuth2AuthorizationRequest sent = provider.authorizationRequest(request);
            request.getSession().setAttribute(PENDING, new Pending(sent, to));
            return sent.getAuthorizationRequestUri();
        } catch (OidcException failure) {
            events.failed(LoginMethod.OIDC, "", failure.reason());
            throw failure;
        }
    }

    /** Returns the page that the person wanted when this login began. */
    public String target(HttpServletRequest request) {
        return pending(request).map(Pending::to).orElse("/");
    }

    /**
     * Completes a login when the browser comes back. Each login can be completed once, by the browser that began it.
     *
     * @param openSession opens a new session for a user's id
     * @throws OidcException if the provider has not identified the person
     */
    public void finish(HttpServletRequest request, Consumer<String> openSession) throws NotAdmittedException {
        try {
            Identified identified = identify(request);
            String user = admit(identified);
            openSession.accept(user);
            request.getSession().setAttribute(ID_TOKEN, identified.idToken);
            events.succeeded(LoginMethod.OIDC, user);
        } catch (OidcException failure) {
            // anybody can cause this, so the server's log folds repeats as the audit log does
            boolean isNew = events.failed(LoginMethod.OIDC, "", failure.reason());
            if (isNew
                    && (failure.reason() == Reason.INVALID_RESPONSE || failure.reason() == Reason.DENIED_BY_PROVIDER)) {
                log.warn("A login by OpenID Connect failed: {}", failure.getMessage());
            }
            throw failure;
        }
    }

    /** Returns the ID token of a session that began at the provider. */
    public Optional<String> idTokenIn(HttpSession session) {
        return Optional.ofNullable((String) session.getAttribute(ID_TOKEN));
    }

    /** Returns where the browser logs out of the provider; empty if that is down or has no such page. */
    public Optional<String> logoutAddress(String idToken) {
        try {
            return provider.logoutAddress(idToken, home + "/login");
        } catch (OidcException down) {
            return Optional.empty();
        }
    }

    private Identified identify(HttpServletRequest request) {
        Pending pending = pending(request)
                .orElseThrow(() -> new OidcException(Reason.UNKNOWN_STATE, "this browser has begun no such login"));
        request.getSession().removeAttribute(PENDING);
        if (!parameter(request, "error").isEmpty()) {
            throw new OidcException(
                    Reason.DENIED_BY_PROVIDER,
                    parameter(request, "error") + " " + parameter(request, "error_description"));
        }
        return provider.redeem(pending.sent(), parameter(request, "code"), parameter(request, "state"));
    }

    private String admit(Identified identified) throws NotAdmittedException {
        DirectoryPerson person = identified.claims.person(settings, sso);
        String user;
        try {
            user = accounts.admit(person);
        } catch (NotAdmittedException refused) {
            if (identified.claims.omitsGroups(settings.groupsClaim())) {
                log.warn("The provider omits the groups of '{}' because there are too many", person.name());
            } else if (!identified.claims.has(settings.groupsClaim())) {
                log.warn("The provider sent no claim '{}' for '{}'", settings.groupsClaim(), person.name());
            }
            events.failed(LoginMethod.OIDC, person.name(), refused.reason());
            throw refused;
        }
        identified.refreshToken.ifPresentOrElse(
                token -> confirmations.saveRefreshToken(person.subject(), token),
                () -> log.warn("The provider sent no refresh token for {}, so the login will lapse", user));
        return user;
    }

    private static Optional<Pending> pending(HttpServletRequest request) {
        return Optional.ofNullable(request.getSession(false))
                .map(session -> (Pending) session.getAttribute(PENDING))
                .filter(pending ->
                        parameter(request, "state").equals(pending.sent().getState()));
    }

    private static String parameter(HttpServletRequest request, String name) {
        return Objects.requireNonNullElse(request.getParameter(name), "");
    }
}
