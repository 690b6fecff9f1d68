package io.quiesce.access.directory;

import io.quiesce.inventory.SecretSource;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Names the provider, and Quiesce as its client. An empty text is not set.
 *
 * @param scopes {@code offline_access} asks for a refresh token that outlives the person's session at the provider
 * @param label what the login page calls the provider
 */
@ConfigurationProperties("quiesce.oidc")
record OidcSettings(
        @DefaultValue("") String issuer,
        @DefaultValue("") String clientId,
        @DefaultValue("") String clientSecretFile,
        @DefaultValue("") String clientSecretEnv,
        @DefaultValue("") String clientSecretCommand,
        @DefaultValue("") String caFile,

        @DefaultValue({"openid", "profile", "email", "offline_access"})
        List<String> scopes,

        @DefaultValue("preferred_username") String nameClaim,
        @DefaultValue("groups") String groupsClaim,
        @DefaultValue("single sign-on") String label) {

    private static final int MAX_ISSUER = 255;

    OidcSettings {
        if (!(issuer + clientId).isEmpty()) {
            require(
                    isProtected(issuer) && issuer.matches("[^?#]+") && issuer.length() <= MAX_ISSUER,
                    "issuer",
                    issuer.replaceAll("//\\S*@", "//…@"),
                    "an address such as https://login.example.org/realms/it; http only on this machine");
            require(!clientId.isBlank(), "client-id", clientId, "the id that Quiesce has at the provider");
            SecretSetting.toSource(
                    "quiesce.oidc.client-secret", clientSecretFile, clientSecretEnv, clientSecretCommand);
            require(
                    scopes.contains("openid") && scopes.stream().allMatch(scope -> scope.matches("[!-~&&[^\"\\\\]]+")),
                    "scopes",
                    String.join(",", scopes),
                    "words separated by commas, among them openid");
            require(!nameClaim.isBlank(), "name-claim", nameClaim, "a claim such as preferred_username");
            require(!groupsClaim.isBlank(), "groups-claim", groupsClaim, "a claim such as groups");
            require(!label.isBlank(), "label", label, "the provider's name for the login page");
        }
    }

    /** Whether secrets may be sent to this address: it has TLS, or is on localhost. */
    static boolean isProtected(String address) {
        try {
            URI uri = new URI(address);
            return uri.getHost() != null
                    && uri.getRawUserInfo() == null
                    && ("https".equals(uri.getScheme())
                            || ("http".equals(uri.getScheme())
                                    && List.of("localhost", "127.0.0.1", "[::1]")
                                            .contains(uri.getHost())));
        } catch (URISyntaxException malformed) {
            return false;
        }
    }

    SecretSource clientSecret() {
        return SecretSetting.toSource(
                "quiesce.oidc.client-secret", clientSecretFile, clientSecretEnv, clientSecretCommand);
    }

    private static void require(boolean holds, String name, String value, String expected) {
        if (!holds) {
            throw new InvalidSsoSettingException("quiesce.oidc." + name, value, expected);
        }
    }
}
