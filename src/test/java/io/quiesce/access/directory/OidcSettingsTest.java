package io.quiesce.access.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.remote.secrets.SecretFetcher;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.core.NestedExceptionUtils;

class OidcSettingsTest {

    /** Returns valid settings with these changes, given as name and value in turn. */
    static OidcSettings settings(String... changes) {
        Map<String, String> values = new HashMap<>(Map.of(
                "oidc.issuer", "https://localhost/realms/it",
                "oidc.client-id", MockProvider.CLIENT,
                "oidc.client-secret-env", "SECRET"));
        for (int i = 0; i < changes.length; i += 2) {
            values.put("oidc." + changes[i], changes[i + 1]);
        }
        return new Binder(new MapConfigurationPropertySource(values)).bindOrCreate("oidc", OidcSettings.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '#', textBlock = """
                    issuer             # ''                          # issuer is not set
                    issuer             # http://login.example.org    # issuer is 'http://login.example.org'
                    issuer             # login.example.org           # issuer is
                    issuer             # https://me:pw@localhost     # issuer is 'https://…@localhost'
                    issuer             # https://localhost/?realm=it # issuer is
                    client-id          # ''                          # client-id is not set
                    client-secret-env  # ''                          # client-secret-file is not set
                    client-secret-file # secret.txt                  # client-secret-file is 'secret.txt'
                    scopes             # profile,email               # scopes is 'profile,email'
                    scopes             # openid,a b                  # scopes is
                    groups-claim       # ''                          # groups-claim is not set
                    ca-file            # missing.pem                 # ca-file is 'missing.pem'
                    ca-file            # pom.xml                     # ca-file is 'pom.xml'
                    """)
    void aWrongSettingIsNamed(String name, String value, String message) {
        assertThatThrownBy(() -> new OidcConfiguration("https://localhost", settings(name, value))
                        .oidcProvider(settings(name, value), new SecretFetcher(Map.of())))
                .extracting(NestedExceptionUtils::getMostSpecificCause)
                .isInstanceOfSatisfying(
                        InvalidSsoSettingException.class,
                        wrong -> assertThat(wrong).hasMessageStartingWith("quiesce.oidc." + message));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "http://quiesce.example.org", "http://localhost.example.org"})
    void peopleAreSentBackOnlyToAnAddressWithTls(String address) {
        assertThatThrownBy(() -> new OidcConfiguration(address, settings()))
                .isInstanceOf(InvalidSsoSettingException.class)
                .hasMessageStartingWith("quiesce.address is");
    }
}
