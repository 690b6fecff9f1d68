package io.quiesce.access.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.util.regex.Pattern;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/** Marks Camunda's cookies as Secure if the request came over TLS. Camunda can only do so always or never. */
final class SecureCookieFilter extends OncePerRequestFilter {

    private static final Pattern SECURE = Pattern.compile(";\\s*secure\\b", Pattern.CASE_INSENSITIVE);

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        chain.doFilter(request, request.isSecure() ? new OverTls(response) : response);
    }

    private static final class OverTls extends HttpServletResponseWrapper {

        OverTls(HttpServletResponse response) {
            super(response);
        }

        @Override
        public void addHeader(String name, String value) {
            super.addHeader(name, secured(name, value));
        }

        @Override
        public void setHeader(String name, String value) {
            super.setHeader(name, secured(name, value));
        }

        private static String secured(String name, String value) {
            boolean open = name.equalsIgnoreCase(HttpHeaders.SET_COOKIE)
                    && !SECURE.matcher(value).find();
            return open ? value + "; Secure" : value;
        }
    }
}
