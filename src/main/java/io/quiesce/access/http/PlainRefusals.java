package io.quiesce.access.http;

import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.springframework.web.filter.OncePerRequestFilter;
import org.springframework.web.util.ContentCachingResponseWrapper;

/**
 * Escapes markup in error messages, because Camunda's pages render them as HTML. A message can quote user input, or a
 * virtual machine whose name is an image tag.
 */
final class PlainRefusals extends OncePerRequestFilter {

    /** The prefix that the engine adds to a message. It does not help a person who fills in a form. */
    private static final Pattern OF_THE_ENGINE = Pattern.compile("Cannot instantiate process definition \\S+: ");

    /** Refusals concern requests that send data, and those responses are short. GET responses are not buffered. */
    @Override
    protected boolean shouldNotFilter(HttpServletRequest request) {
        return request.getMethod().equals("GET");
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        ContentCachingResponseWrapper answer = new ContentCachingResponseWrapper(response);
        chain.doFilter(request, answer);
        if (answer.getStatus() >= HttpServletResponse.SC_BAD_REQUEST) {
            String text = new String(answer.getContentAsByteArray(), StandardCharsets.UTF_8);
            answer.resetBuffer();
            String plain = OF_THE_ENGINE.matcher(text).replaceAll("").replace("<", "&lt;");
            answer.getOutputStream().write(plain.getBytes(StandardCharsets.UTF_8));
        }
        answer.copyBodyToResponse();
    }
}
