package io.quiesce.notices;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/**
 * A server that accepts notices as JSON.
 *
 * @param address a secret, because the address alone is enough to post to the channel
 */
record Webhook(URI address, WebhookForm form) {

    /** Builds a client per message, since messages are rare. Ignores redirects: no other server may get a message. */
    private static HttpClient client(Duration answerWithin) {
        return HttpClient.newBuilder()
                .version(Version.HTTP_1_1)
                .followRedirects(Redirect.NEVER)
                .connectTimeout(answerWithin)
                .build();
    }

    /**
     * Sends one message, and waits at most {@code answerWithin} for the whole response.
     *
     * @throws NotDelivered if the server does not answer with success
     */
    void post(JsonNode body, Duration answerWithin) throws NotDelivered {
        HttpRequest request = HttpRequest.newBuilder(address)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(body.toString()))
                .build();
        CompletableFuture<HttpResponse<Void>> answer =
                client(answerWithin).sendAsync(request, BodyHandlers.discarding());
        try {
            int status =
                    answer.get(answerWithin.toMillis(), TimeUnit.MILLISECONDS).statusCode();
            if (status / 100 != 2) {
                throw new NotDelivered("the server answered %d".formatted(status));
            }
        } catch (TimeoutException e) {
            throw new NotDelivered("no answer within %d ms".formatted(answerWithin.toMillis()));
        } catch (ExecutionException e) {
            throw new NotDelivered(reasonOf(e.getCause()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NotDelivered("this engine ended before the answer");
        } finally {
            answer.cancel(true);
        }
    }

    /** Describes the failure with a fixed text. The HTTP client's message may contain the secret address. */
    private static String reasonOf(@Nullable Throwable problem) {
        if (problem instanceof HttpTimeoutException) {
            return "no answer in time";
        }
        if (problem instanceof ConnectException) {
            return problem.getCause() instanceof UnresolvedAddressException
                    ? "the name of the server is unknown"
                    : "the server takes no connection";
        }
        if (problem instanceof SSLException) {
            return "the server's certificate is not trusted, or TLS fails";
        }
        return "the connection broke";
    }

    /** Masks the secret address. */
    @Override
    public String toString() {
        return WebhookForm.lower(form) + " ****";
    }
}
