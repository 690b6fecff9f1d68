package io.quiesce.access.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Optional;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.web.filter.OncePerRequestFilter;

/** Logs a request in by its token. A token that does not work is refused, even if the request has a session too. */
final class BearerFilter extends OncePerRequestFilter {

    private static final String SCHEME = "Bearer";

    private final EngineLogin login;
    private final LoginEntryPoint loginEntryPoint;

    BearerFilter(EngineLogin login, LoginEntryPoint loginEntryPoint) {
        this.login = login;
        this.loginEntryPoint = loginEntryPoint;
    }

    private static Optional<String> secretIn(HttpServletRequest request) {
        return Optional.ofNullable(request.getHeader(HttpHeaders.AUTHORIZATION))
                .filter(header -> header.regionMatches(true, 0, SCHEME, 0, SCHEME.length()))
                .map(header -> header.substring(SCHEME.length()).strip());
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<String> secret = secretIn(request);
        if (secret.isPresent()) {
            Optional<Authentication> owner = login.tokenLogin(secret.get());
            if (owner.isEmpty()) {
                loginEntryPoint.commence(request, response, new EngineLogin.TokenNotActiveException());
                return;
            }
            SecurityContextHolder.setContext(new SecurityContextImpl(owner.get()));
        }
        chain.doFilter(request, response);
    }
}
