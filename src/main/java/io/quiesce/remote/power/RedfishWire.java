package io.quiesce.remote.power;

import io.quiesce.core.basics.Durations;
import io.quiesce.core.command.CommandResult.Reason;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Sends HTTP requests to one BMC, without retries, and turns each transport failure into a message. An instance serves
 * one power request on one thread.
 */
final class RedfishWire {

    private static final int MAX_BYTES = 1 << 20;

    private static final BodyHandler<String> CAPPED_TEXT =
            BodyHandlers.limiting(BodyHandlers.ofString(StandardCharsets.UTF_8), MAX_BYTES);

    private final URI bmc;
    private final HttpClient client;
    private final long begin = System.nanoTime();
    private final Duration limit;
    private final List<Secret> secrets = new ArrayList<>();

    /** @param limit how long all requests may take together, counted from now */
    RedfishWire(URI bmc, HttpClient client, Duration limit) {
        this.bmc = bmc;
        this.client = client;
        this.limit = limit;
    }

    /** Registers a secret for {@link #excerpt} to hide. */
    void hide(Secret secret) {
        secrets.add(secret);
    }

    /** Shortens the BMC's text for a message. Hides secrets, because the BMC may echo them. */
    String excerpt(String text) {
        String plain = text;
        for (Secret secret : secrets) {
            plain = secret.hiddenIn(plain);
        }
        return BmcExcerpt.shorten(plain);
    }

    /** How much of the time for all requests is left; zero or less when it is over. */
    Duration timeLeft() {
        return limit.minusNanos(System.nanoTime() - begin);
    }

    /** @param timeout how long it may take, from its connect to the last byte of the response */
    HttpResponse<String> send(HttpRequest request, Duration timeout) throws PowerRequestException {
        if (Thread.currentThread().isInterrupted()) {
            throw PowerRequestException.notSent(
                    Reason.CANCELLED, "%s was not asked: the step was cancelled".formatted(this));
        }
        Duration wait = timeLeft().compareTo(timeout) < 0 ? timeLeft() : timeout;
        if (wait.isNegative() || wait.isZero()) {
            throw PowerRequestException.notSent(
                    Reason.UNREACHABLE,
                    "%s did not complete the request within %s".formatted(this, Durations.timeoutText(limit)));
        }
        CompletableFuture<HttpResponse<String>> response = client.sendAsync(request, CAPPED_TEXT);
        try {
            // the HTTP client's own timeout would cover only the headers, not the body
            return response.get(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw PowerRequestException.timedOut(
                    wait, "%s did not answer within %s".formatted(this, Durations.timeoutText(wait)));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw PowerRequestException.timedOut(
                    wait, "%s did not complete the request: the step was cancelled".formatted(this));
        } catch (ExecutionException e) {
            throw failure(e.getCause() == null ? e : e.getCause(), wait);
        } finally {
            response.cancel(true);
        }
    }

    /**
     * Sends a final request, even if the thread was interrupted. Ignores the outcome, because it must not change the
     * result of the earlier requests.
     */
    void sendLast(HttpRequest request, Duration timeout) {
        boolean interrupted = Thread.interrupted();
        try {
            client.sendAsync(request, CAPPED_TEXT).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            interrupted = true;
        } catch (ExecutionException | TimeoutException e) {
            // the result of the earlier requests still holds
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private PowerRequestException failure(Throwable failure, Duration wait) {
        if (cause(failure, UnresolvedAddressException.class).isPresent()) {
            return PowerRequestException.notSent(Reason.UNREACHABLE, "the name of %s does not resolve".formatted(this));
        }
        if (failure instanceof HttpConnectTimeoutException) {
            String timeoutText = Durations.timeoutText(client.connectTimeout().orElse(wait));
            return PowerRequestException.notSent(
                    Reason.UNREACHABLE, "there was no connection to %s within %s".formatted(this, timeoutText));
        }
        if (cause(failure, NoRouteToHostException.class).isPresent()) {
            return PowerRequestException.notSent(Reason.UNREACHABLE, "there is no route to %s".formatted(this));
        }
        if (failure instanceof ConnectException) {
            return PowerRequestException.notSent(Reason.REFUSED, "%s refuses connections".formatted(this));
        }
        Optional<CertificateException> untrusted = cause(failure, CertificateException.class);
        if (untrusted.isPresent()) {
            return PowerRequestException.refused(
                    "the certificate of %s is not trusted: %s".formatted(this, message(untrusted.get())));
        }
        if (failure instanceof SSLException) {
            String why = "there is no secure connection to %s: %s".formatted(this, message(failure));
            return failure instanceof SSLHandshakeException
                    ? PowerRequestException.refused(why)
                    : PowerRequestException.unclear(why);
        }
        return PowerRequestException.unclear("%s did not answer: %s".formatted(this, message(failure)));
    }

    private static <T extends Throwable> Optional<T> cause(Throwable failure, Class<T> type) {
        for (Throwable next = failure; next != null; next = next.getCause()) {
            if (type.isInstance(next)) {
                return Optional.of(type.cast(next));
            }
        }
        return Optional.empty();
    }

    private String message(Throwable failure) {
        String message = failure.getMessage();
        return message == null || message.isBlank() ? failure.getClass().getSimpleName() : excerpt(message);
    }

    /** Names the BMC in messages for the operator. */
    @Override
    public String toString() {
        return "the BMC at " + bmc;
    }
}
