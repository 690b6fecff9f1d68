package io.quiesce.access;

import static io.quiesce.access.WithDecideRunbook.assertStatus;
import static io.quiesce.access.directory.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import com.unboundid.ldap.sdk.DeleteRequest;
import com.unboundid.ldap.sdk.Modification;
import com.unboundid.ldap.sdk.ModificationType;
import com.unboundid.ldap.sdk.controls.ManageDsaITRequestControl;
import io.quiesce.access.directory.Keycloak;
import io.quiesce.access.directory.MockProvider;
import io.quiesce.access.directory.Slapd;
import io.quiesce.core.api.Routes;
import io.quiesce.support.Part;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Accounts and tokens with both Debian's slapd and a real Keycloak. */
@TestPropertySource(
        properties = {
            "spring.datasource.url=jdbc:h2:mem:real-directories",
            "quiesce.address=" + RealDirectoriesIT.HOME,
            "quiesce.oidc.client-id=" + MockProvider.CLIENT,
            "quiesce.oidc.client-secret-command=echo " + MockProvider.SECRET,
            "quiesce.sso.groups.auditor.oidc=ops"
        })
@Tag(Part.DIRECTORIES)
class RealDirectoriesIT extends WithDirectory {

    /** Only a name: the test takes each redirect to the application's own port. */
    static final String HOME = "https://localhost";

    private static Slapd slapd;
    private static Keycloak keycloak;
    private static String operators;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        slapd = new Slapd(folder);
        operators = slapd.addGroup("ops", "cn=nobody");
        keycloak = new Keycloak();
        keycloak.createRealm(HOME);
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry registry) {
        slapd.settings.forEach((name, value) -> registry.add(name, () -> value));
        registry.add("quiesce.oidc.issuer", keycloak::issuer);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (slapd != null) {
            slapd.stop();
        }
        if (keycloak != null) {
            keycloak.stop();
        }
    }

    private static String operator(String name) throws Exception {
        String dn = slapd.add(name, "mail: %s@example.org".formatted(name));
        slapd.admin.modify(operators, new Modification(ModificationType.ADD, "member", dn));
        return dn;
    }

    private Browser byLdap(String name) {
        Browser browser = Browser.anonymous(port);
        assertStatus(302, browser.form("/login", Map.of("user", name, "password", PASSWORD)));
        return browser;
    }

    private HttpResponse<String> byProvider(String name) {
        Browser browser = Browser.anonymous(port);
        HttpResponse<String> begun =
                soon().until(() -> browser.get("/login/oidc"), answer -> answer.statusCode() == 302);
        URI back =
                URI.create(keycloak.logIn(begun.headers().firstValue("Location").orElseThrow(), name));
        return browser.get(back.getRawPath() + "?" + back.getRawQuery());
    }

    /** Waits until the directory has been asked about everybody once more. */
    private void awaitARound(String witness) {
        OffsetDateTime later = OffsetDateTime.now().plusSeconds(2);
        soon().until(() -> jdbc.sql("select confirmed_at from directory_subject where user_id = ?")
                .param(witness)
                .query(OffsetDateTime.class)
                .single()
                .isAfter(later));
    }

    @ParameterizedTest
    @CsvSource({
        "ada, ada@example.org, true, 302",
        "bob, bob@example.org, false, 403",
        "cyd, other@example.org, true, 403"
    })
    void onlyTheSameVerifiedAddressJoinsANamesake(String name, String mail, boolean isVerified, int status)
            throws Exception {
        operator(name);
        byLdap(name);
        keycloak.add(name, mail, isVerified);

        assertStatus(status, byProvider(name));

        assertThat(groupsOf(name).contains("auditor")).isEqualTo(status == 302);
    }

    @ParameterizedTest
    @CsvSource({
        "dan, pwdAccountLockedTime, 000001010000Z",
        "eve, pwdEndTime, 20200101000000Z",
        "fay, userPassword, a-new-password"
    })
    void aLockAnExpiryOrANewPasswordEndsSessionsAndTokensForGood(String name, String attribute, String value)
            throws Exception {
        String dn = operator(name);
        Browser session = byLdap(name);
        Browser token = tokenOf(session);
        // slapd keeps the time of a password in whole seconds
        awaitARound(name);

        slapd.admin.modify(dn, new Modification(ModificationType.REPLACE, attribute, value));
        soon().untilAsserted(() -> assertStatus(401, token.get(Routes.RUNS)));
        assertThat(groupsOf(name)).as("what an approval in advance needs").containsOnly("operator");
        slapd.admin.modify(
                dn,
                attribute.equals("userPassword")
                        ? new Modification(ModificationType.REPLACE, attribute, PASSWORD)
                        : new Modification(ModificationType.DELETE, attribute));
        byLdap(name);

        assertStatus(401, session.get(Routes.RUNS));
        assertStatus(401, token.get(Routes.RUNS));
    }

    @ParameterizedTest
    @CsvSource({"gus, false", "hal, true"})
    void aGroupThatIsMissingOrElsewhereOnlyPauses(String name, boolean isReferral) throws Exception {
        String witness = name + "-witness";
        operator(witness);
        byLdap(witness);
        String dn = slapd.add(name);
        String leads = slapd.addGroup("leads", dn);
        Browser token = tokenOf(byLdap(name));

        slapd.admin.delete(leads);
        if (isReferral) {
            slapd.admin.add(
                    "dn: " + leads,
                    "objectClass: referral",
                    "objectClass: extensibleObject",
                    "cn: leads",
                    "ref: ldap://elsewhere.invalid/" + leads);
        }
        awaitARound(witness);
        sixteenMinutesPassFor(name);
        awaitARound(witness);

        assertStatus(401, token.get(Routes.RUNS));
        assertThat(groupsOf(name)).containsOnly("approver");
        if (isReferral) {
            DeleteRequest referral = new DeleteRequest(leads);
            referral.addControl(new ManageDsaITRequestControl());
            slapd.admin.delete(referral);
        }
        slapd.addGroup("leads", dn);
        soon().untilAsserted(() -> assertStatus(200, token.get(Routes.RUNS)));
        slapd.admin.delete(leads);
    }
}
