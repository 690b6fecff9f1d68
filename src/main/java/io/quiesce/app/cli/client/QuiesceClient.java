package io.quiesce.app.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.CliException;
import io.quiesce.core.api.AbortRequest;
import io.quiesce.core.api.AnswerRequest;
import io.quiesce.core.api.ChangePage;
import io.quiesce.core.api.ClusterEntry;
import io.quiesce.core.api.Plan;
import io.quiesce.core.api.Question;
import io.quiesce.core.api.Receipt;
import io.quiesce.core.api.Routes;
import io.quiesce.core.api.RunDetail;
import io.quiesce.core.api.RunEntry;
import io.quiesce.core.api.RunPage;
import io.quiesce.core.api.RunbookEntry;
import io.quiesce.core.api.StartRequest;
import io.quiesce.core.basics.Json;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;

/**
 * The API of a running server. Each method throws {@link RequestFailedException}. A change is sent once, and no redirect is
 * followed, so the login reaches no other address.
 */
final class QuiesceClient {

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient client;
    private final URI address;
    private final String authorization;
    private final String options;

    /** @param options the options with which a further command reaches this server */
    QuiesceClient(HttpClient.Builder client, URI address, String authorization, String options) {
        this.client = client.version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(CONNECT_TIMEOUT)
                .build();
        this.address = address;
        this.authorization = authorization;
        this.options = options;
    }

    /** Returns a command line for this server, for the user to copy. */
    String command(String arguments) {
        return "quiesce " + arguments + options;
    }

    List<ClusterEntry> clusters() {
        return List.of(get(Routes.CLUSTERS, ClusterEntry[].class));
    }

    ClusterEntry cluster(String name) {
        return get(path(Routes.CLUSTER, name), ClusterEntry.class);
    }

    ClusterEntry check(String cluster) {
        return post(path(Routes.CHECK, cluster), Map.of(), ClusterEntry.class);
    }

    List<RunbookEntry> runbooks(String cluster) {
        return List.of(get(path(Routes.RUNBOOKS, cluster), RunbookEntry[].class));
    }

    RunPage runs(Map<String, String> filters) {
        String query = filters.entrySet().stream()
                .map(filter -> filter.getKey() + "=" + encoded(filter.getValue()))
                .collect(Collectors.joining("&"));
        return get(Routes.RUNS + (query.isEmpty() ? "" : "?" + query), RunPage.class);
    }

    RunEntry start(StartRequest request) {
        return post(Routes.RUNS, request, RunEntry.class);
    }

    /** Expands the eight-character run id that the pages show. Returns any other id as it is. */
    String fullId(String runId) {
        return runId.length() == 8 ? run(runId).run().id() : runId;
    }

    RunDetail run(String runId) {
        return get(path(Routes.RUN, runId), RunDetail.class);
    }

    Plan plan(String runId) {
        return get(path(Routes.PLAN, runId), Plan.class);
    }

    ChangePage changes(String runId, String node, long after, Set<Long> also) {
        String numbers = also.stream().map(String::valueOf).collect(Collectors.joining(","));
        String query = "?node=%s&after=%d&also=%s".formatted(encoded(node), after, numbers);
        return get(path(Routes.CHANGES, runId) + query, ChangePage.class);
    }

    /** Returns raw JSON, so that the fields of a newer server are kept. */
    JsonNode supportBundle(String runId, boolean ownCommands) {
        return get(path(Routes.SUPPORT_BUNDLE, runId) + "?ownCommands=" + ownCommands, JsonNode.class);
    }

    List<Question> questions(String runId) {
        return List.of(get(path(Routes.QUESTIONS, runId), Question[].class));
    }

    Receipt answer(Question question, AnswerRequest answer) {
        return post(path(Routes.QUESTION, question.run(), question.task()), answer, Receipt.class);
    }

    Receipt abort(String runId, String reason) {
        return post(path(Routes.ABORT, runId), new AbortRequest(reason), Receipt.class);
    }

    private static String path(String route, String... values) {
        String path = route;
        for (String value : values) {
            if (value.matches("\\.*")) {
                throw CliException.usage("'" + value + "' is not the name of a cluster or the id of a run.");
            }
            path = path.replaceFirst("\\{\\w+}", encoded(value));
        }
        return path;
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, UTF_8).replace("+", "%20");
    }

    private <T> T get(String path, Class<T> type) {
        return read(send(request(path).GET().build()), type);
    }

    private <T> T post(String path, Object body, Class<T> type) {
        HttpRequest request = request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString(Json.write(body)))
                .build();
        return read(send(request), type);
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(URI.create(address + path))
                .header("Authorization", authorization)
                .header("Accept", "application/json");
    }

    private HttpResponse<String> send(HttpRequest request) {
        try {
            // the timeout of a request would not cover the body of its response
            return client.sendAsync(request, BodyHandlers.ofString()).get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw unanswered(request, "did not respond within " + TIMEOUT.toSeconds() + " s");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw CliException.fault("The command was interrupted.");
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
                throw new RequestFailedException(
                        RequestFailedException.NO_ANSWER,
                        "Cannot connect to " + address + ". Is Quiesce running there? See --server.");
            }
            if (cause instanceof SSLHandshakeException) {
                throw new RequestFailedException(
                        RequestFailedException.NO_ANSWER,
                        address + " had a TLS error (" + cause.getMessage() + "). For your own CA, use --ca-file.");
            }
            String how = cause instanceof SSLException ? "had a TLS error" : "closed the connection";
            throw unanswered(request, how + " (" + cause.getMessage() + ")");
        }
    }

    private RequestFailedException unanswered(HttpRequest request, String how) {
        return new RequestFailedException(RequestFailedException.NO_ANSWER, address + " " + how + "." + doubt(request));
    }

    private String doubt(HttpRequest request) {
        return request.method().equals("GET")
                ? ""
                : " The request may have taken effect. Before you repeat it, see: " + command("runs");
    }

    private <T> T read(HttpResponse<String> response, Class<T> type) {
        int status = response.statusCode();
        Optional<JsonNode> body = Json.parse(response.body()).filter(JsonNode::isContainerNode);
        if (status / 100 == 2 && body.isPresent()) {
            try {
                return Json.read("the answer", body.get(), type);
            } catch (IllegalStateException e) {
                throw new RequestFailedException(status, address + " may run a different version: " + e.getMessage());
            }
        }
        if (status == 401) {
            throw new RequestFailedException(
                    status, address + " has refused the login. The token or password is wrong, expired or revoked.");
        }
        String message = body.map(json -> json.path("message").asText(""))
                .filter(text -> !text.isBlank())
                .orElseGet(() -> "%s returned status %d, but no Quiesce API response.%s"
                        .formatted(
                                address,
                                status,
                                response.headers()
                                        .firstValue("Location")
                                        .map(target -> " It redirects to " + target + ".")
                                        .orElse("")));
        throw new RequestFailedException(status, message + (status >= 500 ? doubt(response.request()) : ""));
    }
}
