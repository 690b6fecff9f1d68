package io.quiesce.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/** The manual as the server shows it. */
@InAccess
class ServedManualIT {

    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final Pattern REFERENCE = Pattern.compile(" (?:href|src)=\"([^\"]*)\"");

    @LocalServerPort
    private int port;

    private final Map<String, String> visited = new HashMap<>();

    @Test
    void everyLinkAnchorAndPictureWorks() throws Exception {
        visit("/manual/");

        try (Stream<Path> docs = Files.walk(Path.of("docs"))) {
            assertThat(docs.filter(Files::isRegularFile)
                            .map(file -> file.toString().replaceAll("^docs/|(README)?\\.md$", ""))
                            .map("/manual/"::concat))
                    .hasSizeGreaterThan(40)
                    .isSubsetOf(visited.keySet());
        }
        assertThat(visited).containsKeys("/manual/source/CHANGELOG", "/manual/source/inventory/sample.yml");
    }

    private void visit(String path) throws Exception {
        HttpResponse<String> response = get(path, "editor");
        assertThat(response.statusCode()).as(path).isEqualTo(200);
        visited.put(path, response.body());
        if (!type(response).startsWith("text/html")) {
            return;
        }
        String main = response.body().replaceFirst("(?s).*<main(.*)</main>.*", "$1");
        assertThat(main).as("what needs a network in %s", path).doesNotContain("src=\"http", "language-mermaid");
        for (String link : localLinks(main)) {
            String[] parts = link.split("#", 2);
            String target = parts[0].isEmpty() ? path : parts[0];
            assertThat(target).as("a link in %s", path).startsWith("/manual/");
            if (!visited.containsKey(target)) {
                visit(target);
            }
            assertThat(parts.length == 1 || visited.get(target).contains(" id=\"" + parts[1] + "\""))
                    .as("the anchor of %s in %s", link, path)
                    .isTrue();
        }
    }

    private static List<String> localLinks(String html) {
        return REFERENCE
                .matcher(html)
                .results()
                .map(found -> found.group(1))
                .filter(link -> !link.matches("https?://.*"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"operator", "approver", "auditor", "editor", "powersupply", "admin"})
    void everyRoleGetsAPageWithTheBar(String user) throws Exception {
        assertThat(get("/manual/install", user).body()).contains("q-top", "<h1 id=\"install-and-connect\">");
    }

    @ParameterizedTest
    @CsvSource({
        "/manual, 200, text/html",
        "/manual/install.md, 200, text/html",
        "/manual/pictures/audit.png, 200, image/png",
        "/manual/pictures/terminal.svg, 200, image/svg+xml",
        "/manual/ups/quiesce-power-failure, 200, text/plain",
        "/manual/absent, 404, text/html"
    })
    void eachFileHasItsType(String path, int status, String type) throws Exception {
        HttpResponse<String> response = get(path, "editor");

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(type(response)).startsWith(type);
    }

    @Test
    void aPictureKeepsItsStylesAndRunsNoScript() throws Exception {
        assertThat(get("/manual/pictures/terminal.svg", "editor").headers().allValues("Content-Security-Policy"))
                .containsExactly("default-src 'none'; img-src 'self'; style-src 'unsafe-inline'");
    }

    private static String type(HttpResponse<String> response) {
        return response.headers().firstValue("Content-Type").orElse("");
    }

    private HttpResponse<String> get(String path, String user) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString((user + ":lab").getBytes(UTF_8));
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Basic " + login)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }
}
