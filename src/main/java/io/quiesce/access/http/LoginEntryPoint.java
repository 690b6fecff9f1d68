package io.quiesce.access.http;

import io.quiesce.core.refusal.RefusalBody;
import io.quiesce.core.refusal.RequestRefused;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.web.AuthenticationEntryPoint;

/**
 * Handles requests without a login: a person who opens a page gets the login page, a program gets 401 in JSON.
 *
 * <p>Only programs get a Basic challenge, and only from the REST and monitoring endpoints. A browser would open a
 * blocking dialog, even for a script's request. It would also attach those credentials to later requests that other web
 * sites trigger.
 */
enum LoginEntryPoint implements AuthenticationEntryPoint {
    PAGES,
    REST;

    private static final String WRONG = "The login was refused: unknown name or wrong password.";
    private static final String NO_TOKEN =
            "The token was refused: it is unknown, expired or revoked, or the login of its owner has changed or lapsed.";
    static final String ENDED = "You are not logged in, or your session has ended. Log in and try again.";

    @Override
    public void commence(HttpServletRequest request, HttpServletResponse response, AuthenticationException why)
            throws IOException {
        if (why.getCause() instanceof RequestRefused refused) {
            RefusalBody.write(response, refused);
            return;
        }
        if (this == PAGES && opensPage(request)) {
            response.sendRedirect(request.getContextPath() + "/login?to=" + encodedTarget(request));
            return;
        }
        if (this == REST && !isBrowser(request)) {
            response.setHeader(HttpHeaders.WWW_AUTHENTICATE, "Basic realm=\"Quiesce\", charset=\"UTF-8\"");
        }
        String refusal = why instanceof EngineLogin.TokenNotActiveException ? NO_TOKEN : WRONG;
        String message = request.getHeader(HttpHeaders.AUTHORIZATION) == null ? ENDED : refusal;
        RefusalBody.write(response, HttpStatus.UNAUTHORIZED, message);
    }

    private static boolean isBrowser(HttpServletRequest request) {
        return acceptsPages(request)
                || Stream.of("Sec-Fetch-Mode", HttpHeaders.ORIGIN, HttpHeaders.REFERER, "X-Requested-With")
                        .anyMatch(header -> request.getHeader(header) != null);
    }

    private static boolean acceptsPages(HttpServletRequest request) {
        String accept = request.getHeader(HttpHeaders.ACCEPT);
        return accept != null && accept.contains("text/html");
    }

    private static boolean opensPage(HttpServletRequest request) {
        return request.getMethod().equals("GET")
                && acceptsPages(request)
                && request.getHeader(HttpHeaders.AUTHORIZATION) == null;
    }

    private static String encodedTarget(HttpServletRequest request) {
        String query = request.getQueryString() == null ? "" : "?" + request.getQueryString();
        return URLEncoder.encode(request.getServletPath() + query, StandardCharsets.UTF_8);
    }
}
