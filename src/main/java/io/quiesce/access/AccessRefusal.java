package io.quiesce.access;

import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.springframework.http.MediaType;

/** A refusal in the shape that the engine's REST interface uses: {@code {"type", "message"}}. */
public final class AccessRefusal {

    private AccessRefusal() {}

    /** Type and message are our own texts: letters, digits, spaces and punctuation, nothing that JSON would escape. */
    public static void write(HttpServletResponse response, int status, String type, String message) throws IOException {
        response.setStatus(status);
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        response.setCharacterEncoding(StandardCharsets.UTF_8.name());
        byte[] body =
                "{\"type\":\"%s\",\"message\":\"%s\"}".formatted(type, message).getBytes(StandardCharsets.UTF_8);
        // the length completes the response, so that nothing can be appended to it
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
