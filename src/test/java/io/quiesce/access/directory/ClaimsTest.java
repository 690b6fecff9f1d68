package io.quiesce.access.directory;

import static io.quiesce.access.directory.OidcSettingsTest.settings;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.directory.SsoSettings.Members;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClaimsTest {

    @Test
    void onlyMappedGroupsCount() {
        SsoSettings sso = new SsoSettings(
                Duration.ofMinutes(1),
                Duration.ofMinutes(15),
                Map.of("operator", new Members(List.of(), List.of("ops"))));
        Claims claims = new Claims(Map.of(
                "sub", "7",
                "upn", "Jane",
                "given_name", "Jane",
                "email", "jane@example.org",
                "groups", List.of("ops", "administrator")));

        assertThat(claims.person(settings("name-claim", "upn"), sso))
                .extracting(
                        DirectoryPerson::source,
                        DirectoryPerson::subject,
                        DirectoryPerson::name,
                        DirectoryPerson::firstName,
                        DirectoryPerson::mail,
                        DirectoryPerson::isMailVerified,
                        DirectoryPerson::groups)
                .containsExactly(
                        "https://localhost/realms/it",
                        "7",
                        "Jane",
                        "Jane",
                        "jane@example.org",
                        false,
                        Set.of("operator"));
    }

    @Test
    void readsGroupsInTheFormsThatProvidersUse() {
        Claims claims = new Claims(Map.of(
                "one", "ops",
                "mixed", List.of("ops", 7, Map.of()),
                "realm_access", Map.of("roles", List.of("nested")),
                "https://example.org/groups", List.of("dotted")));

        assertThat(claims.texts("one")).containsExactly("ops");
        assertThat(claims.texts("mixed")).containsExactly("ops");
        assertThat(claims.texts("realm_access.roles")).containsExactly("nested");
        assertThat(claims.texts("https://example.org/groups")).containsExactly("dotted");
        assertThat(claims.texts("realm_access")).isEmpty();
        assertThat(claims.texts("one.more")).isEmpty();
    }

    @Test
    void anOverageMarkerIsNoEmptyListOfGroups() {
        assertThat(new Claims(Map.of("_claim_names", Map.of("groups", "src1"))).omitsGroups("groups"))
                .isTrue();
        assertThat(new Claims(Map.of("hasgroups", true)).omitsGroups("groups")).isTrue();
        assertThat(new Claims(Map.of("hasgroups", true)).omitsGroups("roles")).isFalse();
        assertThat(new Claims(Map.of()).omitsGroups("groups")).isFalse();
    }
}
