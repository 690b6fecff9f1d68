package io.quiesce.access.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.io.IOException;
import java.util.Optional;
import org.camunda.bpm.webapp.impl.security.auth.AuthenticationUtil;
import org.camunda.bpm.webapp.impl.security.auth.UserAuthentication;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.web.filter.OncePerRequestFilter;

/** Recognises the person who has logged in to Tasklist, Cockpit or our own login page in the same browser. */
final class WebappSessionFilter extends OncePerRequestFilter {

    private final EngineLogin login;
    private final String engineName;

    WebappSessionFilter(EngineLogin login, String engineName) {
        this.login = login;
        this.engineName = engineName;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (SecurityContextHolder.getContext().getAuthentication() == null) {
            personIn(request.getSession(false), engineName)
                    .flatMap(login::sessionLogin)
                    .map(SecurityContextImpl::new)
                    .ifPresent(SecurityContextHolder::setContext);
        }
        chain.doFilter(request, response);
    }

    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }

    /** Returns the user who is logged in to this session. */
    static Optional<String> personIn(@Nullable HttpSession session, String engineName) {
        if (session == null) {
            return Optional.empty();
        }
        return AuthenticationUtil.getAuthsFromSession(session).getAuthentications().stream()
                .filter(login -> engineName.equals(login.getProcessEngineName()))
                .map(UserAuthentication::getIdentityId)
                .findFirst();
    }
}
