package io.quiesce.access.http;

import io.quiesce.core.refusal.RefusalBody;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.springframework.http.HttpStatus;
import org.springframework.util.unit.DataSize;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Answers 413 to a request whose body is too large, before anything parses it. A body without a declared length is
 * counted while it is read.
 */
final class BodyLimit extends OncePerRequestFilter {

    static final DataSize MAX_BODY = DataSize.ofMegabytes(1);
    static final DataSize MAX_DEPLOYMENT = DataSize.ofMegabytes(32);

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        DataSize limit = isDeployment(request) ? MAX_DEPLOYMENT : MAX_BODY;
        long declared = request.getContentLengthLong();
        if (declared > limit.toBytes()) {
            refuse(response, Long.toString(declared), limit);
        } else if (declared >= 0) {
            chain.doFilter(request, response);
        } else {
            CountedRequest counted = new CountedRequest(request, response, limit);
            try {
                chain.doFilter(counted, response);
            } catch (IOException | ServletException | RuntimeException e) {
                if (!counted.isTooLarge()) {
                    throw e;
                }
            }
        }
    }

    /** Other routes can end in the same words, such as that of a variable named {@code create}. They take JSON. */
    static boolean isDeployment(HttpServletRequest request) {
        String type = Objects.requireNonNullElse(request.getContentType(), "");
        return request.getRequestURI().matches(".*/deployment/create/?")
                && type.regionMatches(true, 0, "multipart/", 0, "multipart/".length());
    }

    private static void refuse(HttpServletResponse response, String bytes, DataSize limit) throws IOException {
        RefusalBody.write(
                response,
                HttpStatus.PAYLOAD_TOO_LARGE,
                "The request has %s bytes, expected at most %d MiB. Nothing was done."
                        .formatted(bytes, limit.toMegabytes()));
    }

    /** Sends the refusal itself when the limit is passed, because each parser reports a failed read in its own way. */
    private static final class CountedRequest extends HttpServletRequestWrapper {

        private final HttpServletResponse response;
        private final DataSize limit;
        private long readBytes;

        CountedRequest(HttpServletRequest request, HttpServletResponse response, DataSize limit) {
            super(request);
            this.response = response;
            this.limit = limit;
        }

        boolean isTooLarge() {
            return readBytes > limit.toBytes();
        }

        private void count(int bytes) throws IOException {
            readBytes += Math.max(bytes, 0);
            if (isTooLarge()) {
                if (!response.isCommitted()) {
                    refuse(response, "more than " + limit.toBytes(), limit);
                }
                throw new IOException("the body of the request is larger than " + limit);
            }
        }

        @Override
        public BufferedReader getReader() throws IOException {
            String encoding = Objects.requireNonNullElse(getCharacterEncoding(), StandardCharsets.UTF_8.name());
            return new BufferedReader(new InputStreamReader(getInputStream(), encoding));
        }

        @Override
        public ServletInputStream getInputStream() throws IOException {
            ServletInputStream body = super.getInputStream();
            return new ServletInputStream() {
                @Override
                public int read() throws IOException {
                    int next = body.read();
                    count(next < 0 ? 0 : 1);
                    return next;
                }

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    int bytes = body.read(buffer, offset, length);
                    count(bytes);
                    return bytes;
                }

                @Override
                public boolean isFinished() {
                    return body.isFinished();
                }

                @Override
                public boolean isReady() {
                    return body.isReady();
                }

                @Override
                public void setReadListener(ReadListener listener) {
                    body.setReadListener(listener);
                }
            };
        }
    }
}
