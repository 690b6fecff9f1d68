package io.quiesce.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.scenario.Desk;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.test.web.server.LocalServerPort;

/** An ordinary mistake gets a refusal that says what is wrong, and never status 500 or Spring's own page. */
@InAccess
class MistakenRequestsIT {

    @LocalServerPort
    private int port;

    @Test
    void noRouteOfTheEngineBreaksOnAnUnknownId() {
        Map<String, Desk.Answer> answers = new TreeMap<>();
        QueryDoor.API.get("paths").properties().stream()
                .filter(path -> path.getKey().contains("{"))
                .forEach(path -> path.getValue().fieldNames().forEachRemaining(verb -> {
                    if (!verb.equals("options")) {
                        String route = path.getKey().replaceAll("\\{[^}]+}", "nothing");
                        answers.put(verb + " " + route, send(verb, route, Map.of()));
                    }
                }));

        assertThat(answers).hasSizeGreaterThan(200);
        answers.values().removeIf(answer -> answer.status() < 500);
        assertThat(answers).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                    get  | /task/1/deployed-form            | 404 | There is no open task '1'.
                    post | /task/1/complete                 | 404 | There is no open task '1'.
                    post | /process-definition/1/start      | 404 | There is no process definition '1'.
                    put  | /group/approver/members/nobody   | 404 | There is no user 'nobody'.
                    put  | /group/nothing/members/operator  | 404 | There is no group 'nothing'.
                    put  | /group/operator/members/operator | 409 | The user 'operator' is already in the group 'operator'.
                    """)
    void theRefusalNamesWhatIsWrong(String verb, String route, int status, String message) {
        assertThat(send(verb, route, Map.of()))
                .extracting(Desk.Answer::status, Desk.Answer::message)
                .containsExactly(status, message);
    }

    @Test
    void aStaleClaimIsRefused() {
        Desk.Answer answer = new Desk(port, "operator").post("/engine-rest/task/1/claim", Map.of("userId", "operator"));

        assertThat(answer.status()).isEqualTo(404);
    }

    @Test
    void aNameWithASpaceIsRefused() {
        Map<String, Object> user =
                Map.of("profile", Map.of("id", "ann lee"), "credentials", Map.of("password", "long enough"));

        assertThat(List.of(send("post", "/user/create", user), send("post", "/group/create", Map.of("id", "ann lee"))))
                .allSatisfy(answer -> {
                    assertThat(answer.status()).isEqualTo(400);
                    assertThat(answer.message()).startsWith("'id' is 'ann lee', expected a letter or digit");
                });
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /in-advance/abc/withdraw, 400, expected a number",
        "GET,  /assets/nothing,          404, There is no page at this address",
        "PUT,  /in-advance,              405, has done nothing"
    })
    void aBrowserGetsAPageOfOurs(String method, String path, int status, String text) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .header("Authorization", "Basic " + Base64.getEncoder().encodeToString("operator:lab".getBytes(UTF_8)))
                .header("Accept", "text/html")
                .method(method, HttpRequest.BodyPublishers.noBody())
                .build();

        HttpResponse<String> page = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());

        assertThat(page.statusCode()).isEqualTo(status);
        assertThat(page.body()).contains(text, "· Quiesce</title>").doesNotContain("Whitelabel");
    }

    private Desk.Answer send(String verb, String route, Map<String, Object> body) {
        Desk admin = new Desk(port, "admin");
        String path = "/engine-rest" + route;
        return switch (verb) {
            case "get" -> admin.get(path);
            case "post" -> admin.post(path, body);
            case "put" -> admin.put(path, body);
            default -> admin.delete(path);
        };
    }
}
