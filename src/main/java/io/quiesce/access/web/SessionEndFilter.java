package io.quiesce.access.web;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import org.camunda.bpm.engine.IdentityService;
import org.camunda.bpm.engine.ProcessEngine;
import org.camunda.bpm.engine.identity.User;
import org.jspecify.annotations.Nullable;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Ends the sessions of a person who has a new password, or whose directory account has lapsed. Only the session in
 * which the person changed the password goes on.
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

    SessionEndFilter(ProcessEngine engine, EngineLogin login) {
        this.login = login;
        this.identities = engine.getIdentityService();
        this.engineName = engine.getName();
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
        if (before != null
                && WebappSessionFilter.personIn(before, engineName)
                        .filter(login::hasLapsed)
                        .isPresent()) {
            before.invalidate();
        } else if (before != null && before.getAttribute(HASH) instanceof String remembered) {
            if (!remembered.equals(CHANGING) && !remembered.equals(hashOf(before))) {
                before.invalidate();
            } else if (changes) {
                before.setAttribute(HASH, CHANGING);
            }
        }
        try {
            chain.doFilter(request, response);
        } finally {
            HttpSession after = request.getSession(false);
            if (after != null && (changes || after.getAttribute(HASH) == null)) {
                after.setAttribute(HASH, hashOf(after));
            }
        }
    }

    /** Null if nobody has logged in, or the login is gone. */
    private @Nullable String hashOf(HttpSession session) {
        return WebappSessionFilter.personIn(session, engineName)
                .map(id -> identities.createUserQuery().userId(id).singleResult())
                .map(User::getPassword)
                .orElse(null);
    }
}
