package io.quiesce.access.http;

import io.quiesce.access.directory.LoginEvents;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Optional;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.identity.User;
import org.jspecify.annotations.Nullable;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Ends the sessions of a person who has a new password, or whose directory account has lapsed. Only the session in
 * which the person changed the password goes on. Records these logouts, and those on Camunda's own route.
 *
 * <p>Each session remembers the hash of the password that was valid at its login.
 */
final class SessionEndFilter extends OncePerRequestFilter {

    private static final String HASH = "quiesce.password";

    /** Stands for the hash while a request changes the password. */
    private static final String CHANGING = "changing";

    private final IdentityService identities;
    private final String engineName;
    private final EngineLogin login;
    private final LoginEvents events;

    SessionEndFilter(ProcessEngine engine, EngineLogin login, LoginEvents events) {
        this.login = login;
        this.identities = engine.getIdentityService();
        this.engineName = engine.getName();
        this.events = events;
    }

    /** Pictures and scripts need no login. */
    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return request.getServletPath().matches("/(assets|camunda/(?!api/|app/)).*");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        HttpSession before = request.getSession(false);
        boolean changes =
                request.getMethod().equals("PUT") && request.getRequestURI().endsWith("/credentials");
        Optional<String> person = WebappSessionFilter.personIn(before, engineName);
        if (before != null && (person.filter(login::hasLapsed).isPresent() || hasOldPassword(before))) {
            before.invalidate();
            person.ifPresent(events::wasLoggedOut);
            person = Optional.empty();
        } else if (before != null && changes && before.getAttribute(HASH) != null) {
            before.setAttribute(HASH, CHANGING);
        }

        try {
            chain.doFilter(request, response);
            if (request.getServletPath().startsWith("/camunda/")
                    && WebappSessionFilter.personIn(request.getSession(false), engineName)
                            .isEmpty()
                    && request.getMethod().equals("POST")) {
                person.ifPresent(events::loggedOut);
            }
        } finally {
            HttpSession after = request.getSession(false);
            if (after != null && (changes || after.getAttribute(HASH) == null)) {
                after.setAttribute(HASH, hashOf(after));
            }
        }
    }

    private boolean hasOldPassword(HttpSession session) {
        return session.getAttribute(HASH) instanceof String remembered
                && !remembered.equals(CHANGING)
                && !remembered.equals(hashOf(session));
    }

    /** Null if nobody has logged in, or the login is gone. */
    private @Nullable String hashOf(HttpSession session) {
        return WebappSessionFilter.personIn(session, engineName)
                .map(id -> identities.createUserQuery().userId(id).singleResult())
                .map(User::getPassword)
                .orElse(null);
    }
}
