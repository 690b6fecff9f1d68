package io.quiesce.access.directory;

import static io.quiesce.access.directory.MockProvider.DISCOVERY;
import static io.quiesce.access.directory.MockProvider.parameter;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import io.quiesce.access.directory.OidcException.Reason;
import io.quiesce.access.directory.OidcProvider.Identified;
import io.quiesce.remote.secrets.SecretFetcher;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import no.nav.security.mock.oauth2.http.MockWebServerWrapper;
import no.nav.security.mock.oauth2.http.OAuth2HttpRequest;
import no.nav.security.mock.oauth2.http.OAuth2HttpResponse;
import no.nav.security.mock.oauth2.http.Ssl;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;

/** The protocol, against mock-oauth2-server. */
class OidcProviderTest {

    private static final String CALLBACK = "https://localhost/quiesce/login/oidc/callback";
    private static final String JANE = "id-of-jane";

    private static MockProvider mock;

    private final AtomicLong nanos = new AtomicLong();
    private OidcProvider provider;

    @BeforeAll
    static void start() {
        mock = new MockProvider();
    }

    @AfterAll
    static void stop() {
        mock.close();
    }

    @BeforeEach
    void janeIsAnOperator() {
        mock.knows("jane", "ops");
        mock.requests.clear();
        provider = provider("issuer", mock.issuer());
    }

    @Test
    void aLoginUsesPkceStateNonceAndTheClientSecret() throws Exception {
        assertThat(mock.requests).as("requests before the first login").isEmpty();
        OAuth2AuthorizationRequest sent = begin();
        String address = sent.getAuthorizationRequestUri();

        Identified jane = finish(sent);

        assertThat(jane.claims.text("sub")).isEqualTo(JANE);
        assertThat(jane.claims.texts("groups")).containsExactly("ops");
        assertThat(parameter(address, "redirect_uri")).isEqualTo(CALLBACK);
        assertThat(parameter(address, "scope")).isEqualTo("openid profile email offline_access");
        String next = begin().getAuthorizationRequestUri();
        for (String name : List.of("state", "nonce", "code_challenge")) {
            assertThat(parameter(address, name)).hasSizeGreaterThan(32).isNotEqualTo(parameter(next, name));
        }
        OAuth2HttpRequest exchange = requestsTo("token").get(0);
        CodeVerifier verifier = new CodeVerifier(exchange.getFormParameters().get("code_verifier"));
        assertThat(CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue())
                .isEqualTo(parameter(address, "code_challenge"));
        assertThat(exchange.getHeaders().get("Authorization"))
                .isEqualTo("Basic " + Base64.getEncoder().encodeToString("quiesce:the-client-secret".getBytes(UTF_8)));
    }

    static Stream<Arguments> wrongClaims() {
        return Stream.of(
                Arguments.of(Map.of("aud", List.of("another-client")), "{aud="),
                Arguments.of(Map.of("iss", "https://localhost/another"), "{iss="),
                Arguments.of(Map.of("nonce", "of-another-login"), "invalid_nonce"),
                Arguments.of(Map.of("iat", new Date(1000), "exp", new Date(2000)), "expired"),
                Arguments.of(Map.of("sub", "x".repeat(256)), "claim sub"));
    }

    @ParameterizedTest
    @MethodSource("wrongClaims")
    void refusesAnIdTokenWithAWrongClaim(Map<String, Object> claims, String named) {
        mock.claims.putAll(claims);

        assertFails(() -> finish(begin()), Reason.INVALID_RESPONSE, named);
    }

    @Test
    void refusesAnIdTokenThatTheProviderHasNotSigned() throws Exception {
        PlainJWT unsigned =
                new PlainJWT(SignedJWT.parse(finish(begin()).idToken).getJWTClaimsSet());
        provider = provider("issuer", mock.issuer());
        JWKSet others = new JWKSet(new RSAKeyGenerator(2048).keyID("default").generate());

        mock.answers("jwks", 200, others.toString());
        assertFails(() -> finish(begin()), Reason.INVALID_RESPONSE, "signature");

        mock.answers(
                "token",
                200,
                "{\"access_token\": \"a\", \"token_type\": \"Bearer\", \"id_token\": \"%s\"}"
                        .formatted(unsigned.serialize()));
        assertFails(() -> finish(begin()), Reason.INVALID_RESPONSE, "none");
    }

    @Test
    void refusesTheStateOfAnotherLogin() {
        assertFails(() -> provider.redeem(begin(), "code", begin().getState()), Reason.INVALID_RESPONSE, "state");
        assertThat(requestsTo("token")).isEmpty();
    }

    @Test
    void takesMissingClaimsFromUserInfoIfItIsAboutTheSamePerson() throws Exception {
        mock.claims.remove("groups");
        String userInfo = "{\"sub\": \"%s\", \"preferred_username\": \"other\", \"groups\": [\"leads\"]}";

        mock.answers("userinfo", 200, userInfo.formatted(JANE));
        Claims claims = finish(begin()).claims;
        assertThat(claims.texts("groups")).containsExactly("leads");
        assertThat(claims.text("preferred_username")).isEqualTo("jane");

        mock.answers("userinfo", 200, userInfo.formatted("id-of-eve"));
        assertFails(() -> finish(begin()), Reason.INVALID_RESPONSE, "id-of-eve");
    }

    @Test
    void aRefreshTellsTheCurrentGroupsWithOrWithoutAnIdToken() throws Exception {
        String token = finish(begin()).refreshToken.orElseThrow();
        mock.knows("jane", "leads");

        OAuth2AccessTokenResponse refreshed = provider.refresh(token).orElseThrow();
        OAuth2AccessTokenResponse bare = OAuth2AccessTokenResponse.withResponse(refreshed)
                .additionalParameters(Map.of())
                .build();

        assertThat(refreshed.getAdditionalParameters()).containsKey("id_token");
        assertThat(provider.claims(JANE, refreshed).texts("groups")).containsExactly("leads");
        assertThat(provider.claims(JANE, bare).texts("groups")).containsExactly("leads");
        assertFails(() -> provider.claims("id-of-eve", refreshed), Reason.INVALID_RESPONSE, "sub");
    }

    @Test
    void onlyInvalidGrantEndsARefreshToken() {
        mock.answers("token", 400, "{\"error\": \"invalid_grant\"}");
        assertThat(provider.refresh("old")).isEmpty();

        mock.answers("token", 400, "{\"error\": \"invalid_client\"}");
        assertFails(() -> provider.refresh("old"), Reason.INVALID_RESPONSE, "invalid_client");

        mock.answers("token", 503, "{}");
        assertFails(() -> provider.refresh("old"), Reason.INVALID_RESPONSE, "503");
    }

    @Test
    void aProviderThatIsDownIsAskedAgainAfterSomeSeconds() {
        mock.answers(DISCOVERY, 503, "{}");
        assertFails(this::begin, Reason.PROVIDER_UNAVAILABLE, "503");
        mock.answerAgain();

        assertFails(this::begin, Reason.PROVIDER_UNAVAILABLE, "503");
        assertThat(mock.requests).hasSize(1);
        nanos.addAndGet(Discovery.REUSE.toNanos());
        assertThat(begin().getAuthorizationUri()).startsWith(mock.issuer());
    }

    @Test
    void aSilentProviderHoldsUpOneThreadAndOnlyUntilTheTimeout() {
        CompletableFuture<OAuth2HttpResponse> never = new CompletableFuture<>();
        mock.answers(DISCOVERY, never::join);
        try {
            CompletableFuture<?> first = CompletableFuture.runAsync(this::begin, work -> new Thread(work).start());
            await().until(() -> !mock.requests.isEmpty());

            assertFails(this::begin, Reason.PROVIDER_UNAVAILABLE, "");

            assertThat(first).isNotDone();
            await().atMost(Duration.ofSeconds(20)).until(first::isCompletedExceptionally);
            assertThat(mock.requests).hasSize(1);
        } finally {
            never.cancel(false);
        }
    }

    @Test
    void refusesAConfigurationOfAnotherIssuerOrWithoutTls() {
        assertFails(
                () -> provider("issuer", mock.issuer() + "/").clientSecret(),
                Reason.PROVIDER_UNAVAILABLE,
                "names the issuer");

        mock.answers(
                DISCOVERY,
                200,
                "{\"issuer\": \"%s\", \"token_endpoint\": \"http://login.invalid/token\"}".formatted(mock.issuer()));
        assertFails(this::begin, Reason.PROVIDER_UNAVAILABLE, "token_endpoint");
    }

    @Test
    void theClientSecretComesFromAFileOrACommandToo(@TempDir Path folder) throws Exception {
        Path file = folder.resolve("secret");
        provider = provider("issuer", mock.issuer(), "client-secret-env", "", "client-secret-file", file.toString());
        assertFails(this::begin, Reason.PROVIDER_UNAVAILABLE, "is not there");

        Files.writeString(file, "secret-of-a-file\n");
        nanos.addAndGet(Discovery.REUSE.toNanos());

        assertThat(provider.clientSecret()).isEqualTo("secret-of-a-file");
        assertThat(provider(
                                "issuer",
                                mock.issuer(),
                                "client-secret-env",
                                "",
                                "client-secret-command",
                                "echo of-a-store")
                        .clientSecret())
                .isEqualTo("of-a-store");
    }

    @Test
    void trustsAPrivateAuthorityOnlyByTheCaFile(@TempDir Path folder) throws Exception {
        Ssl tls = new Ssl();
        KeyStore keys = tls.getSslKeystore().getKeyStore();
        byte[] certificate = keys.getCertificate(keys.aliases().nextElement()).getEncoded();
        Path ca = Files.writeString(
                folder.resolve("ca.pem"),
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder().encodeToString(certificate)));

        try (MockProvider secure = new MockProvider(new MockWebServerWrapper(tls))) {
            provider = provider("issuer", secure.issuer());
            assertFails(this::begin, Reason.PROVIDER_UNAVAILABLE, "certification path");

            provider = provider("issuer", secure.issuer(), "ca-file", ca.toString());
            secure.knows("jane", "ops");
            OAuth2AccessTokenResponse tokens = provider.refresh("any").orElseThrow();
            assertThat(provider.claims(JANE, tokens).texts("groups")).containsExactly("ops");
        }
    }

    private OidcProvider provider(String... changes) {
        OidcSettings settings = OidcSettingsTest.settings(changes);
        SecretFetcher secrets = new SecretFetcher(Map.of("SECRET", MockProvider.SECRET, "PATH", System.getenv("PATH")));
        return new OidcProvider(settings, new Discovery(settings, CALLBACK, secrets, nanos::get));
    }

    private OAuth2AuthorizationRequest begin() {
        return provider.authorizationRequest(new MockHttpServletRequest("GET", OidcLogin.BEGIN));
    }

    private Identified finish(OAuth2AuthorizationRequest sent) throws Exception {
        URI back = mock.authorize(sent.getAuthorizationRequestUri());
        return provider.redeem(sent, parameter(back, "code"), parameter(back, "state"));
    }

    private static List<OAuth2HttpRequest> requestsTo(String endpoint) {
        return mock.requests.stream()
                .filter(request -> MockProvider.endpoint(request).equals(endpoint))
                .toList();
    }

    private static void assertFails(ThrowingCallable call, Reason reason, String named) {
        assertThatThrownBy(call)
                .hasMessageContaining(named)
                .isInstanceOfSatisfying(
                        OidcException.class,
                        failure -> assertThat(failure.reason()).isEqualTo(reason));
    }
}
