package io.quiesce.access.http;

import io.quiesce.access.tokens.TokenUse;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import org.camunda.bpm.engine.IdentityService;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Sets the engine's authenticated user for the duration of the request.
 *
 * <p>Without a user, the engine checks no permissions. This filter therefore runs after the one that rejects anonymous
 * requests.
 */
final class EngineIdentityFilter extends OncePerRequestFilter {

    private final IdentityService identities;
    private final OpenStreams streams;

    EngineIdentityFilter(IdentityService identities, OpenStreams streams) {
        this.identities = identities;
        this.streams = streams;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Authentication person = SecurityContextHolder.getContext().getAuthentication();
        if (person == null || person instanceof AnonymousAuthenticationToken) {
            chain.doFilter(request, response);
            return;
        }
        List<String> groups = person.getAuthorities().stream()
                .map(GrantedAuthority::getAuthority)
                .toList();
        try {
            identities.setAuthentication(person.getName(), groups);
            chain.doFilter(request, response);
        } finally {
            identities.clearAuthentication();
        }
        if (request.isAsyncStarted()) {
            streams.watch(request.getAsyncContext(), person.getName(), TokenUse.of(person));
        }
    }

    /** A streamed response continues in another dispatch, on another thread. */
    @Override
    protected boolean shouldNotFilterAsyncDispatch() {
        return false;
    }
}
