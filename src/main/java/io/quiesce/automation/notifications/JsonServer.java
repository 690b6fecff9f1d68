package io.quiesce.automation.notifications;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Redirect;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP server that takes JSON.
 *
 * @param proxy empty if none is configured, in which case the JVM's own proxy settings apply
 */
public record JsonServer(WebhookAddress address, Optional<WebhookProxy> proxy) {

    private static final int MAX_BODY_BYTES = 16_384;
    private static final int MAX_REASON_LENGTH = 200;

    /** Builds a client per message, since messages are rare. Ignores redirects: no other server may get a message. */
    private HttpClient client(Duration timeout) {
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(Version.HTTP_1_1)
                .followRedirects(Redirect.NEVER)
                .connectTimeout(timeout);
        proxy.ifPresent(each -> client.proxy(each.selectorFor(address.withoutLogin())));
        return client.build();
    }

    /** Returns empty unless the text is an HTTP or HTTPS address. It may contain a login. */
    public static Optional<JsonServer> fromUrl(String url) {
        return HomeAddress.webAddress(url.strip().replaceFirst("/+$", ""))
                .map(uri -> new JsonServer(new WebhookAddress(uri), Optional.empty()));
    }

    /**
     * Sends one request, and waits at most {@code timeout} for the whole response.
     *
     * @param path is appended to the address
     * @param json empty for a request without a body
     * @return the beginning of the response
     * @throws DeliveryFailedException if the server does not answer with success
     */
    public String send(String method, String path, String json, Instant now, Duration timeout)
            throws DeliveryFailedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(address.withoutLogin() + path))
                .header("Content-Type", "application/json")
                .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json));
        address.authorization().ifPresent(login -> request.header("Authorization", login));
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> answer = client(timeout)
                .sendAsync(request.build(), BodyHandlers.ofByteArrayConsumer(part -> keepStart(part, body)));
        try {
            HttpResponse<Void> response = answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (response.statusCode() / 100 != 2) {
                throw refusal(response, body.toString(StandardCharsets.UTF_8), now);
            }
            return body.toString(StandardCharsets.UTF_8);
        } catch (TimeoutException e) {
            throw new DeliveryFailedException("no answer within %d ms".formatted(timeout.toMillis()));
        } catch (ExecutionException e) {
            throw new DeliveryFailedException(reasonOf(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new DeliveryFailedException("Quiesce stopped before the response arrived");
        } finally {
            answer.cancel(true);
        }
    }

    private static void keepStart(Optional<byte[]> part, ByteArrayOutputStream body) {
        part.ifPresent(bytes -> body.write(bytes, 0, Math.min(bytes.length, MAX_BODY_BYTES - body.size())));
    }

    /** Slack and Alertmanager give their reason only in the body. */
    private DeliveryFailedException refusal(HttpResponse<Void> response, String body, Instant now) {
        String reason = NotificationText.cut(NotificationText.oneLine(address.maskIn(body)), MAX_REASON_LENGTH);
        return new DeliveryFailedException(
                "the server answered " + response.statusCode() + (reason.isEmpty() ? "" : ": " + reason),
                RetryAfter.parse(response.headers().firstValue("Retry-After").orElse(""), now),
                response.statusCode());
    }

    /** Describes the failure with a fixed text. The HTTP client's message may contain the secret address. */
    private static String reasonOf(@Nullable Throwable problem) {
        if (problem instanceof HttpTimeoutException) {
            return "the request timed out";
        }
        if (problem instanceof ConnectException) {
            return problem.getCause() instanceof UnresolvedAddressException
                    ? "the host name could not be resolved"
                    : "the connection could not be opened";
        }
        if (problem instanceof SSLException) {
            return "the server's certificate is not trusted, or TLS fails";
        }
        return "the connection was lost";
    }

    /** Parses the header {@code Retry-After}, which holds seconds or a date (RFC 9110, section 10.2.3). */
    private static final class RetryAfter {

        /** A mistaken server must not silence its channel for days. */
        static final Duration MAX = Duration.ofHours(1);

        /** Returns the requested pause, between zero and {@link #MAX}; zero if the value is malformed. */
        static Duration parse(String value, Instant now) {
            BigInteger max = BigInteger.valueOf(MAX.toSeconds());
            return Duration.ofSeconds(
                    seconds(value.strip(), now).max(BigInteger.ZERO).min(max).longValue());
        }

        private static BigInteger seconds(String value, Instant now) {
            if (value.matches("[0-9]+")) {
                return new BigInteger(value);
            }
            try {
                Instant until = DateTimeFormatter.RFC_1123_DATE_TIME.parse(value, Instant::from);
                return BigInteger.valueOf(until.getEpochSecond() - now.getEpochSecond());
            } catch (DateTimeParseException malformed) {
                return BigInteger.ZERO;
            }
        }
    }
}
