package io.quiesce.access.directory;

import io.quiesce.access.directory.Discovery.Found;
import io.quiesce.access.directory.OidcException.Reason;
import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.springframework.http.MediaType;
import org.springframework.http.converter.FormHttpMessageConverter;
import org.springframework.security.oauth2.client.authentication.OAuth2LoginAuthenticationToken;
import org.springframework.security.oauth2.client.endpoint.OAuth2RefreshTokenGrantRequest;
import org.springframework.security.oauth2.client.endpoint.RestClientAuthorizationCodeTokenResponseClient;
import org.springframework.security.oauth2.client.endpoint.RestClientRefreshTokenTokenResponseClient;
import org.springframework.security.oauth2.client.http.OAuth2ErrorResponseErrorHandler;
import org.springframework.security.oauth2.client.oidc.authentication.OidcAuthorizationCodeAuthenticationProvider;
import org.springframework.security.oauth2.client.registration.ClientRegistration;
import org.springframework.security.oauth2.client.web.DefaultOAuth2AuthorizationRequestResolver;
import org.springframework.security.oauth2.client.web.OAuth2AuthorizationRequestCustomizers;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.OAuth2AuthorizationException;
import org.springframework.security.oauth2.core.OAuth2ErrorCodes;
import org.springframework.security.oauth2.core.OAuth2RefreshToken;
import org.springframework.security.oauth2.core.endpoint.OAuth2AccessTokenResponse;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationExchange;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationResponse;
import org.springframework.security.oauth2.core.http.converter.OAuth2AccessTokenResponseHttpMessageConverter;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.web.client.RestClient;

/** The requests to the provider. Each method throws {@link OidcException} if it gets no valid answer. Thread-safe. */
final class OidcProvider {

    private static final int MAX_SUBJECT = 255;

    /** A person whom the provider has identified. It is no record, so that no log line can print its tokens. */
    static final class Identified {

        final Claims claims;
        final String idToken;
        final Optional<String> refreshToken;

        private Identified(Claims claims, String idToken, Optional<String> refreshToken) {
            this.claims = claims;
            this.idToken = idToken;
            this.refreshToken = refreshToken;
        }
    }

    private final OidcSettings settings;
    private final Discovery discovery;
    private final RestClientAuthorizationCodeTokenResponseClient codes =
            new RestClientAuthorizationCodeTokenResponseClient();
    private final RestClientRefreshTokenTokenResponseClient refreshes = new RestClientRefreshTokenTokenResponseClient();

    OidcProvider(OidcSettings settings, Discovery discovery) {
        this.settings = settings;
        this.discovery = discovery;
        RestClient tokens = RestClient.builder()
                .requestFactory(discovery.requests())
                .messageConverters(
                        List.of(new FormHttpMessageConverter(), new OAuth2AccessTokenResponseHttpMessageConverter()))
                .defaultStatusHandler(new OAuth2ErrorResponseErrorHandler())
                .build();
        codes.setRestClient(tokens);
        refreshes.setRestClient(tokens);
    }

    String clientSecret() {
        return discovery.current().client().getClientSecret();
    }

    /** Returns a request with a new state, nonce and PKCE verifier. */
    OAuth2AuthorizationRequest authorizationRequest(HttpServletRequest request) {
        ClientRegistration client = discovery.current().client();
        var resolver = new DefaultOAuth2AuthorizationRequestResolver(id -> client, "/unused");
        resolver.setAuthorizationRequestCustomizer(OAuth2AuthorizationRequestCustomizers.withPkce());
        return Objects.requireNonNull(resolver.resolve(request, client.getRegistrationId()));
    }

    /** Exchanges the code for tokens, and validates the state, the ID token and its nonce. */
    Identified redeem(OAuth2AuthorizationRequest sent, String code, String state) {
        Found provider = discovery.current();
        var validation = new OidcAuthorizationCodeAuthenticationProvider(
                codes, user -> new DefaultOidcUser(List.of(), user.getIdToken()));
        validation.setJwtDecoderFactory(client -> provider.idTokens());
        OAuth2LoginAuthenticationToken login;
        try {
            OAuth2AuthorizationResponse answer = OAuth2AuthorizationResponse.success(code)
                    .redirectUri(Objects.requireNonNull(sent.getRedirectUri()))
                    .state(state)
                    .build();
            login = (OAuth2LoginAuthenticationToken)
                    Objects.requireNonNull(validation.authenticate(new OAuth2LoginAuthenticationToken(
                            provider.client(), new OAuth2AuthorizationExchange(sent, answer))));
        } catch (RuntimeException e) {
            throw OidcException.of(Reason.INVALID_RESPONSE, "no valid ID token for the code", e);
        }
        OidcIdToken idToken = ((OidcUser) Objects.requireNonNull(login.getPrincipal())).getIdToken();
        String subject = idToken.getSubject();
        if (subject == null || subject.isBlank() || subject.length() > MAX_SUBJECT) {
            throw new OidcException(Reason.INVALID_RESPONSE, "the claim sub is not 1 to 255 characters long");
        }
        return new Identified(
                completed(provider, subject, idToken.getClaims(), Objects.requireNonNull(login.getAccessToken())),
                idToken.getTokenValue(),
                Optional.ofNullable(login.getRefreshToken()).map(OAuth2RefreshToken::getTokenValue));
    }

    /** Returns new tokens; empty if the provider says that this refresh token has ended. */
    Optional<OAuth2AccessTokenResponse> refresh(String refreshToken) {
        ClientRegistration client = discovery.current().client();
        // Spring wants the old access token, but does not send it
        var old = new OAuth2AccessToken(OAuth2AccessToken.TokenType.BEARER, "unused", null, null);
        try {
            return Optional.of(refreshes.getTokenResponse(
                    new OAuth2RefreshTokenGrantRequest(client, old, new OAuth2RefreshToken(refreshToken, null))));
        } catch (RuntimeException e) {
            if (e instanceof OAuth2AuthorizationException refused
                    && refused.getError().getErrorCode().equals(OAuth2ErrorCodes.INVALID_GRANT)) {
                return Optional.empty();
            }
            throw OidcException.of(Reason.INVALID_RESPONSE, "no answer to a refresh token", e);
        }
    }

    /** Returns what refreshed tokens say about this subject. They need not include an ID token. */
    Claims claims(String subject, OAuth2AccessTokenResponse refreshed) {
        Found provider = discovery.current();
        Map<String, Object> claims = Map.of();
        if (refreshed.getAdditionalParameters().get("id_token") instanceof String idToken) {
            try {
                claims = provider.idTokens().decode(idToken).getClaims();
            } catch (RuntimeException e) {
                throw OidcException.of(Reason.INVALID_RESPONSE, "no valid ID token for a refresh token", e);
            }
            requireSubject(subject, claims);
        }
        return completed(provider, subject, claims, refreshed.getAccessToken());
    }

    /** Returns where a browser ends its session at the provider; empty if the provider has no such page. */
    Optional<String> logoutAddress(String idToken, String returnTo) {
        if (!(Discovery.metadata(discovery.current().client()).get(Discovery.END_SESSION) instanceof String page)) {
            return Optional.empty();
        }
        return Optional.of("%s%sid_token_hint=%s&client_id=%s&post_logout_redirect_uri=%s"
                .formatted(
                        page,
                        page.contains("?") ? "&" : "?",
                        encoded(idToken),
                        encoded(settings.clientId()),
                        encoded(returnTo)));
    }

    /** Some providers put the name or the groups only into the answer of their UserInfo endpoint. */
    private Claims completed(Found provider, String subject, Map<String, Object> ofIdToken, OAuth2AccessToken access) {
        Claims signed = new Claims(ofIdToken);
        String userInfo =
                provider.client().getProviderDetails().getUserInfoEndpoint().getUri();
        Map<String, Object> all = new HashMap<>();
        if (userInfo != null && !(signed.has(settings.nameClaim()) && signed.has(settings.groupsClaim()))) {
            all.putAll(userInfo(userInfo, access));
            requireSubject(subject, all);
        }
        all.putAll(ofIdToken);
        requireSubject(subject, all);
        return new Claims(all);
    }

    private Map<String, Object> userInfo(String address, OAuth2AccessToken access) {
        try {
            Map<String, Object> claims = discovery
                    .json()
                    .get()
                    .uri(URI.create(address))
                    .headers(headers -> headers.setBearerAuth(access.getTokenValue()))
                    .accept(MediaType.APPLICATION_JSON)
                    .retrieve()
                    .body(Discovery.JSON);
            return Objects.requireNonNullElse(claims, Map.of());
        } catch (RuntimeException e) {
            throw OidcException.of(Reason.INVALID_RESPONSE, "no answer from " + address, e);
        }
    }

    private static void requireSubject(String subject, Map<String, Object> claims) {
        if (!subject.equals(claims.get("sub"))) {
            throw new OidcException(
                    Reason.INVALID_RESPONSE,
                    "the claim sub is '%s', expected '%s'".formatted(claims.get("sub"), subject));
        }
    }

    private static String encoded(String value) {
        return URLEncoder.encode(value, StandardCharsets.UTF_8);
    }
}
