package io.quiesce.core.refusal;

import io.quiesce.core.api.Refusal;
import io.quiesce.core.basics.Json;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;

/** Writes a refusal in the shape that the engine's REST interface uses: {@code {"type", "message"}}. */
public final class RefusalBody {

    private static final String RETRY_AFTER_SECONDS = "4";

    private RefusalBody() {}

    public static void write(HttpServletResponse response, RequestRefused refused) throws IOException {
        write(response, HttpStatus.valueOf(refused.status()), refused.sentence());
    }

    public static void write(HttpServletResponse response, HttpStatus status, String message) throws IOException {
        byte[] body = Json.write(new Refusal(status.getReasonPhrase().replace(" ", ""), message))
                .getBytes(StandardCharsets.UTF_8);
        response.setStatus(status.value());
        if (status == HttpStatus.TOO_MANY_REQUESTS || status == HttpStatus.SERVICE_UNAVAILABLE) {
            response.setHeader(HttpHeaders.RETRY_AFTER, RETRY_AFTER_SECONDS);
        }
        response.setContentType(MediaType.APPLICATION_JSON_VALUE);
        // the length completes the response, so that nothing can be appended to it
        response.setContentLength(body.length);
        response.getOutputStream().write(body);
    }
}
