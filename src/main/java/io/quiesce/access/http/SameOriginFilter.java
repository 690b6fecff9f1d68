package io.quiesce.access.http;

import io.quiesce.core.refusal.RefusalBody;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URI;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Refuses a change that another web site makes in the name of a person who is logged in here.
 *
 * <p>A change is any request but GET, HEAD, OPTIONS. It passes if one of these holds, checked in this order:
 *
 * <ol>
 *   <li>it carries {@code X-Requested-With: quiesce}, which no other site can send without a CORS preflight;
 *   <li>it carries {@code Sec-Fetch-Site: same-origin};
 *   <li>it has no {@code Sec-Fetch-Site}, and its {@code Origin} matches the requested host;
 *   <li>it has neither of these two headers, so it is not from a browser, and it uses Basic, a token or the login page.
 * </ol>
 */
final class SameOriginFilter extends OncePerRequestFilter {

    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");
    private static final String REFUSAL =
            "This request did not come from a Quiesce page. API clients must send X-Requested-With: quiesce.";

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (READS.contains(request.getMethod()) || isOurs(request)) {
            chain.doFilter(request, response);
        } else {
            RefusalBody.write(response, HttpStatus.FORBIDDEN, REFUSAL);
        }
    }

    private static boolean isOurs(HttpServletRequest request) {
        if ("quiesce".equals(request.getHeader("X-Requested-With"))) {
            return true;
        }
        String site = request.getHeader("Sec-Fetch-Site");
        if (site != null) {
            return site.equals("same-origin");
        }
        String origin = request.getHeader(HttpHeaders.ORIGIN);
        if (origin != null) {
            return isHost(origin, request.getHeader(HttpHeaders.HOST));
        }
        return request.getHeader(HttpHeaders.AUTHORIZATION) != null
                || request.getServletPath().equals("/login");
    }

    private static boolean isHost(String origin, @Nullable String host) {
        try {
            return host != null && host.equalsIgnoreCase(URI.create(origin).getRawAuthority());
        } catch (IllegalArgumentException noOrigin) {
            return false;
        }
    }
}
