package io.quiesce.access.directory;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import no.nav.security.mock.oauth2.MockOAuth2Server;
import no.nav.security.mock.oauth2.OAuth2Config;
import no.nav.security.mock.oauth2.http.MockWebServerWrapper;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequest;
import no.nav.security.mock.oauth2.http.OAuth2HttpResponse;
import no.nav.security.mock.oauth2.http.Route;
import no.nav.security.mock.oauth2.token.OAuth2TokenProvider;
import okhttp3.Headers;
import org.springframework.web.util.UriComponentsBuilder;

/** mock-oauth2-server on loopback. It knows one person at a time, asks for no password, and rotates refresh tokens. */
public final class MockProvider implements AutoCloseable {

    public static final String CLIENT = "quiesce";
    public static final String SECRET = "the-client-secret";
    public static final String DISCOVERY = "openid-configuration";

    /** What the next tokens say. A claim of the protocol, such as {@code aud}, replaces the right value. */
    public final Map<String, Object> claims = new ConcurrentHashMap<>();

    public final List<OAuth2HttpRequest> requests = new CopyOnWriteArrayList<>();

    private final Map<String, Supplier<OAuth2HttpResponse>> answers = new ConcurrentHashMap<>();
    private final Map<String, String> nonces = new ConcurrentHashMap<>();
    private final HttpClient browser = HttpClient.newHttpClient();
    private final MockOAuth2Server server;

    public MockProvider() {
        this(new MockWebServerWrapper());
    }

    MockProvider(MockWebServerWrapper http) {
        server = new MockOAuth2Server(
                new OAuth2Config(false, null, null, false, new OAuth2TokenProvider(), Set.of(), http), new Scripted());
        server.start(InetAddress.getLoopbackAddress(), 0);
    }

    public String issuer() {
        return server.issuerUrl("default").toString();
    }

    /** Starts afresh with this person, whose subject is made from the name. */
    public void knows(String name, String... groups) {
        answerAgain();
        claims.putAll(Map.of("sub", "id-of-" + name, "preferred_username", name, "groups", List.of(groups)));
        claims.keySet().retainAll(Set.of("sub", "preferred_username", "groups"));
    }

    /** Replaces the answer of the endpoint with this last path segment. */
    public void answers(String endpoint, int status, String json) {
        answers(endpoint, () -> json(status, json));
    }

    void answers(String endpoint, Supplier<OAuth2HttpResponse> answer) {
        answers.put(endpoint, answer);
    }

    public void answerAgain() {
        answers.clear();
    }

    /** Opens the login page as a browser would, and returns where the provider sends it. */
    public URI authorize(String address) throws IOException, InterruptedException {
        URI back = URI.create(
                browser.send(HttpRequest.newBuilder(URI.create(address)).build(), BodyHandlers.discarding())
                        .headers()
                        .firstValue("Location")
                        .orElseThrow());
        nonces.put(parameter(back, "code"), parameter(address, "nonce"));
        return back;
    }

    /** The mock's own token endpoint needs version 11 of Nimbus's SDK, while Spring Security brings version 9. */
    private OAuth2HttpResponse tokens(OAuth2HttpRequest request) {
        Map<String, Object> all = new HashMap<>(Map.of("iss", issuer(), "aud", List.of(CLIENT)));
        Optional.ofNullable(request.getFormParameters().get("code"))
                .map(nonces::remove)
                .ifPresent(nonce -> all.put("nonce", nonce));
        all.putAll(claims);
        String token = server.getConfig()
                .getTokenProvider()
                .jwt(all, Duration.ofMinutes(5), "default")
                .serialize();
        return json(
                200,
                "{\"token_type\": \"Bearer\", \"access_token\": \"%1$s\", \"id_token\": \"%1$s\", \"refresh_token\": \"%2$s\"}"
                        .formatted(token, UUID.randomUUID()));
    }

    private static OAuth2HttpResponse json(int status, String body) {
        return new OAuth2HttpResponse(Headers.of("Content-Type", "application/json"), status, body, null);
    }

    public List<String> usedRefreshTokens() {
        return requests.stream()
                .filter(request -> endpoint(request).equals("token"))
                .flatMap(request ->
                        Optional.ofNullable(request.getFormParameters().get("refresh_token")).stream())
                .toList();
    }

    public static String parameter(Object address, String name) {
        String raw = UriComponentsBuilder.fromUriString(address.toString())
                .build()
                .getQueryParams()
                .getFirst(name);
        return raw == null ? "" : URLDecoder.decode(raw, StandardCharsets.UTF_8);
    }

    static String endpoint(OAuth2HttpRequest request) {
        return request.getUrl().encodedPath().replaceFirst(".*/", "");
    }

    @Override
    public void close() {
        server.shutdown();
    }

    private final class Scripted implements Route {

        private final ThreadLocal<Supplier<OAuth2HttpResponse>> matched = new ThreadLocal<>();

        @Override
        public boolean match(OAuth2HttpRequest request) {
            requests.add(request);
            matched.set(answers.getOrDefault(
                    endpoint(request), endpoint(request).equals("token") ? () -> tokens(request) : null));
            return matched.get() != null;
        }

        @Override
        public OAuth2HttpResponse invoke(OAuth2HttpRequest request) {
            return matched.get().get();
        }
    }
}
