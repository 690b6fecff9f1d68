package io.quiesce.access.directory;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quiesce.support.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.web.client.RestClient;

/** The Keycloak that {@code .ci/keycloak} unpacks, on loopback, with a database in memory and the manual's client. */
public final class Keycloak {

    static final String PASSWORD = "a-password";

    private static final Path PROGRAM = Path.of("target/keycloak/bin/kc.sh").toAbsolutePath();

    private static final String REALM = """
            {"realm": "it", "enabled": true, "revokeRefreshToken": true,
             "groups": [{"id": "admins", "name": "admins"}, {"id": "ops", "name": "ops"}],
             "users": [{"id": "jane", "username": "jane", "enabled": true, "email": "jane@example.org",
               "firstName": "Jane", "lastName": "Doe", "groups": ["/admins", "/ops"], "realmRoles": ["default-roles-it"],
               "credentials": [{"type": "password", "value": "%2$s"}]}],
             "clients": [{"clientId": "%3$s", "secret": "%4$s", "redirectUris": ["%1$s/login/oidc/callback"],
               "attributes": {"post.logout.redirect.uris": "%1$s/login", "pkce.code.challenge.method": "S256"},
               "protocolMappers": [{"name": "groups", "protocol": "openid-connect",
                 "protocolMapper": "oidc-group-membership-mapper",
                 "config": {"claim.name": "groups", "full.path": "false", "id.token.claim": "true"}}]}]}
            """;

    private final int port = FreePort.find();

    /** Not 127.0.0.1, so that a browser takes it for another site than Quiesce. */
    private final String root = "http://localhost:" + port;

    private final RestClient http = RestClient.builder()
            .requestFactory(new JdkClientHttpRequestFactory())
            .build();
    private final Process server;

    /** Starts the server, or skips the test if it is missing. */
    public Keycloak() throws IOException {
        assumeTrue(Files.isExecutable(PROGRAM), "Keycloak is missing: run .ci/keycloak");
        ProcessBuilder command = new ProcessBuilder(
                        PROGRAM.toString(),
                        "start",
                        "--optimized",
                        "--cache=local",
                        "--http-enabled=true",
                        "--http-host=127.0.0.1",
                        "--http-port=" + port,
                        "--hostname=" + root)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target/keycloak.log").toFile());
        command.environment()
                .putAll(Map.of(
                        "KC_BOOTSTRAP_ADMIN_USERNAME", "admin",
                        "KC_BOOTSTRAP_ADMIN_PASSWORD", PASSWORD,
                        "JAVA_OPTS_APPEND", "-XX:TieredStopAtLevel=1"));
        server = command.start();
    }

    public String issuer() {
        return root + "/realms/it";
    }

    /** Waits for the server, and sets it up for the Quiesce at this address. */
    public void createRealm(String quiesce) {
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(1))
                .failFast("see target/keycloak.log", () -> !server.isAlive())
                .ignoreExceptions()
                .until(() -> !adminToken().isEmpty());
        change(HttpMethod.POST, "", REALM.formatted(quiesce, PASSWORD, MockProvider.CLIENT, MockProvider.SECRET));
    }

    /** Adds a member of the group {@code ops}. */
    public void add(String name, String mail, boolean isVerified) {
        change(HttpMethod.POST, "/it/users", """
                {"username": "%s", "enabled": true, "email": "%s", "emailVerified": %s, "firstName": "Any", "lastName": "Body",
                 "groups": ["/ops"], "credentials": [{"type": "password", "value": "%s"}]}
                """.formatted(name, mail, isVerified, PASSWORD));
    }

    /** Fills in the login page at this address, and returns where Keycloak sends the browser. */
    public String logIn(String address, String name) {
        ResponseEntity<String> page =
                http.get().uri(URI.create(address)).retrieve().toEntity(String.class);
        String action = page.getBody()
                .replaceFirst("(?s).*?<form [^>]*action=\"([^\"]+)\".*", "$1")
                .replace("&amp;", "&");
        String cookies = page.getHeaders().get("Set-Cookie").stream()
                .map(cookie -> cookie.replaceFirst(";.*", ""))
                .collect(Collectors.joining("; "));
        return http.post()
                .uri(URI.create(action))
                .header("Cookie", cookies)
                .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                .body("username=%s&password=%s".formatted(name, PASSWORD))
                .retrieve()
                .toBodilessEntity()
                .getHeaders()
                .getFirst("Location");
    }

    /** @param path below {@code /admin/realms} */
    void change(HttpMethod method, String path, String json) {
        http.method(method)
                .uri(root + "/admin/realms" + path)
                .headers(headers -> headers.setBearerAuth(adminToken()))
                .contentType(MediaType.APPLICATION_JSON)
                .body(json)
                .retrieve()
                .toBodilessEntity();
    }

    public void stop() throws InterruptedException {
        server.descendants().forEach(ProcessHandle::destroy);
        server.destroy();
        server.waitFor();
    }

    private String adminToken() {
        return (String) http.post()
                .uri(root + "/realms/master/protocol/openid-connect/token")
                .contentType(MediaType.APPLICATION_FORM_URLENCODED)
                .body("grant_type=password&client_id=admin-cli&username=admin&password=" + PASSWORD)
                .retrieve()
                .body(Discovery.JSON)
                .get("access_token");
    }
}
