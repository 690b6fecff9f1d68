package io.quiesce.scenario.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.manual.Page;
import io.quiesce.scenario.LabHosts;
import io.quiesce.scenario.engines.Forked;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strangers and the UPS's login send the largest allowed request to every route, while the lab is shut down. */
class RequestFloodBench {

    private static final int CONNECTIONS = 100;
    private static final Duration FLOOD = Duration.ofSeconds(Long.getLong("flood.seconds", 300));
    private static final String UPS =
            "Basic " + Base64.getEncoder().encodeToString("powersupply:lab".getBytes(StandardCharsets.UTF_8));

    /** Empty objects cost the most memory for their size. */
    private static final byte[] JSON =
            ("{\"variables\":{\"a\":{\"value\":[" + "{},".repeat(349_000) + "{}]}}}").getBytes(StandardCharsets.UTF_8);

    private static final byte[] FORM = ("to=/" + "a".repeat(1_040_000)).getBytes(StandardCharsets.UTF_8);
    private static final byte[] UPLOAD =
            ("--b\r\nContent-Disposition: form-data; name=\"d\"; filename=\"a.bpmn\"\r\n\r\n" + " ".repeat(33_500_000)
                            + "\r\n--b--\r\n")
                    .getBytes(StandardCharsets.UTF_8);

    private final Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();

    @TempDir
    Path directory;

    @Test
    void aShutdownEndsWellAndTheHeapIsAsBefore() throws Exception {
        List<String> routes = routes();
        try (Forked engine = Forked.start(
                directory,
                "engine",
                List.of(
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--spring.datasource.url=" + Forked.database(directory),
                        "--quiesce.lab-directory=" + directory.resolve("lab"),
                        "--quiesce.lab-pace=0.05"))) {
            int port = engine.awaitPort();
            // each route and the shutdown fill their caches once
            flood(port, routes, 0, Instant.MIN);
            flood(port, routes, 1, Instant.MIN);
            ShutdownBench.shutDown(port);
            new LabHosts(port).reset();
            Map<String, Long> objectsBefore = liveBytes(engine);
            long before = mebibytes(objectsBefore);
            int logBefore = engine.output().length();

            Instant end = Instant.now().plus(FLOOD);
            List<CompletableFuture<Void>> clients = IntStream.range(0, CONNECTIONS)
                    .mapToObj(client -> CompletableFuture.runAsync(
                            () -> flood(port, routes, client, end), task -> new Thread(task).start()))
                    .toList();
            Instant begun = Instant.now();
            ShutdownBench.shutDown(port);
            Duration took = Duration.between(begun, Instant.now());
            clients.forEach(CompletableFuture::join);
            Map<String, Long> objects = liveBytes(engine);
            long after = mebibytes(objects);

            System.out.printf(
                    "%n%d routes; answers by status, 0 for none: %s%nthe shutdown took %d s; heap %d MiB before, %d MiB after; the log grew by %d bytes%n",
                    routes.size(),
                    statuses,
                    took.toSeconds(),
                    before,
                    after,
                    engine.output().length() - logBefore);
            objectsBefore.forEach((type, bytes) -> objects.merge(type, -bytes, Long::sum));
            objects.entrySet().stream()
                    .filter(grown -> grown.getValue() > 500_000)
                    .forEach(grown -> System.out.printf("%s grew by %d bytes%n", grown.getKey(), grown.getValue()));
            assertThat(engine.output()).doesNotContain("OutOfMemoryError");
            assertThat(after).isLessThan(before * 11 / 10);
        }
    }

    /** Those of the manual, which a test keeps complete, and Camunda's that take a body from anybody. */
    private static List<String> routes() throws IOException {
        List<String> routes = new ArrayList<>(List.of(
                "POST /engine-rest/deployment/create",
                "POST /camunda/api/engine/engine/default/deployment/create",
                "POST /engine-rest/history/process-instance",
                "POST /engine-rest/task",
                "POST /camunda/api/admin/auth/user/default/login/tasklist",
                "GET /camunda/app/tasklist/default/"));
        Pattern.compile("`((?:GET|POST|DELETE) /[^`]*)`")
                .matcher(Page.read(Path.of("docs/reference/api.md")).section("## Routes and roles"))
                .results()
                .map(route -> route.group(1).replaceAll("\\{\\w+}", "1"))
                .distinct()
                .forEach(routes::add);
        return routes;
    }

    /** Sends to each route at least once. Clients with an odd number have the login. */
    private void flood(int port, List<String> routes, int client, Instant end) {
        HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        for (int sent = 0;
                end.equals(Instant.MIN) ? sent < routes.size() : Instant.now().isBefore(end);
                sent++) {
            String[] route = routes.get((client + sent) % routes.size()).split(" ", -1);
            boolean isUpload = route[1].endsWith("/deployment/create");
            boolean isForm = route[1].matches("(?!/api/|/engine-rest/|/runs/1/).*");
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + route[1]))
                    .timeout(Duration.ofSeconds(60))
                    .header("X-Requested-With", "quiesce")
                    .header("X-Forwarded-For", "192.0.2." + sent % 250)
                    .header(
                            "Content-Type",
                            isUpload
                                    ? "multipart/form-data; boundary=b"
                                    : isForm ? "application/x-www-form-urlencoded" : "application/json")
                    .method(route[0], body(isUpload ? UPLOAD : isForm ? FORM : JSON));
            if (client % 2 == 1) {
                request.header("Authorization", UPS);
            }
            statuses.merge(status(http, request.build()), 1, Integer::sum);
        }
    }

    /** Streams the bytes, because the client would copy an array for each request. */
    private static HttpRequest.BodyPublisher body(byte[] bytes) {
        return BodyPublishers.fromPublisher(
                BodyPublishers.ofInputStream(() -> new ByteArrayInputStream(bytes)), bytes.length);
    }

    private static int status(HttpClient http, HttpRequest request) {
        return http.sendAsync(request, BodyHandlers.discarding())
                .handle((answer, failure) -> answer == null ? 0 : answer.statusCode())
                .join();
    }

    /** Returns the bytes of the live objects by their class, after a full collection. */
    private static Map<String, Long> liveBytes(Forked engine) throws IOException {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Process histogram = new ProcessBuilder(jcmd, Long.toString(engine.pid()), "GC.class_histogram").start();
        String text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        return Pattern.compile("\\d+: +\\d+ +(\\d+) +(\\S+)")
                .matcher(text)
                .results()
                .collect(Collectors.toMap(line -> line.group(2), line -> Long.parseLong(line.group(1)), Long::sum));
    }

    private static long mebibytes(Map<String, Long> bytes) {
        return bytes.values().stream().mapToLong(Long::longValue).sum() >> 20;
    }
}
