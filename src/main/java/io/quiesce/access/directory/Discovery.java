package io.quiesce.access.directory;

import io.quiesce.access.directory.OidcException.Reason;
import io.quiesce.core.basics.CaFile;
import io.quiesce.remote.secrets.SecretFetcher;
import io.quiesce.remote.secrets.SecretUnavailableException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.MediaType;
import org.springframework.http.client.ClientHttpRequestFactory;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.converter.json.MappingJackson2HttpMessageConverter;
import org.springframework.security.oauth2.client.oidc.authentication.OidcIdTokenValidator;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.registration.ClientRegistrations;
import org.springframework.security.oauth2.jose.jws.SignatureAlgorithm;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtValidators;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestTemplate;

/**
 * Reads the provider's configuration when it is needed, and so finds out whether the provider is up. Thread-safe.
 *
 * <p>The result is reused for some seconds, also if it is a failure, and while one thread asks, the others
 * get the last result. So a silent provider cannot use up the web server's threads, which local logins need.
 */
final class Discovery {

    static final Duration REUSE = Duration.ofSeconds(10);
    static final String END_SESSION = "end_session_endpoint";
    static final ParameterizedTypeReference<Map<String, Object>> JSON = new ParameterizedTypeReference<>() {};

    private static final Duration TIMEOUT = Duration.ofSeconds(5);
    private static final List<String> ENDPOINTS =
            List.of("authorization_endpoint", "token_endpoint", "jwks_uri", "userinfo_endpoint", END_SESSION);

    private static final Logger log = LoggerFactory.getLogger(Discovery.class);

    /** @param idTokens checks signature, issuer, audience and times */
    record Found(ClientRegistration client, JwtDecoder idTokens) {}

    private final OidcSettings settings;
    private final String callback;
    private final SecretFetcher secrets;
    private final LongSupplier nanoTime;
    private final ClientHttpRequestFactory requests;
    private final RestClient json;

    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable Found found;
    private volatile String problem = "";
    private long validUntil;

    Discovery(OidcSettings settings, String callback, SecretFetcher secrets, LongSupplier nanoTime) {
        this.settings = settings;
        this.callback = callback;
        this.secrets = secrets;
        this.nanoTime = nanoTime;
        this.validUntil = nanoTime.getAsLong();
        this.requests = requests(settings.caFile());
        this.json = RestClient.builder()
                .requestFactory(requests)
                .messageConverters(List.of(new MappingJackson2HttpMessageConverter()))
                .build();
    }

    /** Requests have timeouts, trust the CA file, and follow no redirect. */
    ClientHttpRequestFactory requests() {
        return requests;
    }

    RestClient json() {
        return json;
    }

    /** @throws OidcException if the provider is down or does not fit, or the client secret is missing */
    Found current() {
        if (lock.tryLock()) {
            try {
                if (nanoTime.getAsLong() - validUntil >= 0) {
                    renew();
                }
            } finally {
                lock.unlock();
            }
        }
        Found last = found;
        if (last == null) {
            throw new OidcException(Reason.PROVIDER_UNAVAILABLE, problem);
        }
        return last;
    }

    private void renew() {
        String before = problem;
        Found last = found;
        try {
            ClientRegistration client = read();
            // the decoder caches the provider's keys
            found = last != null && metadata(last.client()).equals(metadata(client))
                    ? new Found(client, last.idTokens())
                    : new Found(client, decoder(client));
            problem = "";
        } catch (SecretUnavailableException | RuntimeException e) {
            problem = String.valueOf(OidcException.of(Reason.PROVIDER_UNAVAILABLE, settings.issuer(), e)
                    .getMessage());
            found = null;
        }
        validUntil = nanoTime.getAsLong() + REUSE.toNanos();
        if (problem.isEmpty() && !before.isEmpty()) {
            log.info("OpenID Connect is available again");
        } else if (!problem.equals(before)) {
            log.warn("OpenID Connect is not available: {}", problem);
        }
    }

    static Map<String, Object> metadata(ClientRegistration client) {
        return client.getProviderDetails().getConfigurationMetadata();
    }

    private ClientRegistration read() throws SecretUnavailableException {
        String secret = secrets.fetchFirstLine(settings.clientSecret(), "client secret");
        Map<String, Object> document = json.get()
                .uri(URI.create(settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration"))
                .accept(MediaType.APPLICATION_JSON)
                .retrieve()
                .body(JSON);
        return ClientRegistrations.fromOidcConfiguration(checked(Objects.requireNonNullElse(document, Map.of())))
                .clientId(settings.clientId())
                .clientSecret(secret)
                .scope(settings.scopes())
                .redirectUri(callback)
                .build();
    }

    private Map<String, Object> checked(Map<String, Object> document) {
        if (!settings.issuer().equals(document.get("issuer"))) {
            throw new IllegalArgumentException("its configuration names the issuer '%s', expected exactly the setting"
                    .formatted(document.get("issuer")));
        }
        for (String name : ENDPOINTS) {
            if (document.get(name) instanceof String address && !OidcSettings.isProtected(address)) {
                throw new IllegalArgumentException("its %s is '%s', expected https".formatted(name, address));
            }
        }
        return document;
    }

    private JwtDecoder decoder(ClientRegistration client) {
        NimbusJwtDecoder decoder = NimbusJwtDecoder.withJwkSetUri(
                        Objects.requireNonNull(client.getProviderDetails().getJwkSetUri()))
                // all of them use public keys
                .jwsAlgorithms(accepted -> accepted.addAll(List.of(SignatureAlgorithm.values())))
                .restOperations(new RestTemplate(requests))
                .build();
        decoder.setJwtValidator(JwtValidators.createDefaultWithValidators(new OidcIdTokenValidator(client)));
        return decoder;
    }

    private static ClientHttpRequestFactory requests(String caFile) {
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(TIMEOUT);
        try {
            if (!caFile.isEmpty()) {
                client.sslContext(CaFile.context(Path.of(caFile)));
            }
        } catch (IOException | GeneralSecurityException e) {
            throw new InvalidSsoSettingException(
                    "quiesce.oidc.ca-file", caFile, "a readable file with PEM certificates");
        }
        JdkClientHttpRequestFactory requests = new JdkClientHttpRequestFactory(client.build());
        requests.setReadTimeout(TIMEOUT);
        return requests;
    }
}
