package io.quiesce.access.ldap;

import static io.quiesce.access.ldap.TestDirectory.BASE;
import static io.quiesce.access.ldap.TestDirectory.PASSWORD;
import static io.quiesce.access.ldap.TestDirectory.READER;
import static io.quiesce.access.ldap.TestDirectory.READERS_PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.LDAPConnection;
import io.quiesce.FreePort;
import io.quiesce.Part;
import io.quiesce.access.WithDirectory;
import io.quiesce.scenario.browser.RealBrowser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebDriver;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** A person logs in with a real browser against Debian's slapd, which {@code .ci/slapd} unpacks. */
@TestPropertySource(properties = "spring.datasource.url=jdbc:h2:mem:slapd")
@Tag(Part.DIRECTORIES)
class SlapdIT extends WithDirectory {

    private static final Path PROGRAMS = Path.of("target/slapd").toAbsolutePath();
    private static final String JANE = "cn=Doe\\, Jane," + BASE;

    private static Process slapd;
    private static LDAPConnection admin;
    private static Map<String, String> settings;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Path program = PROGRAMS.resolve("usr/sbin/slapd");
        assumeTrue(Files.isExecutable(program), "slapd is missing: run .ci/slapd");
        TestCertificate certificate = TestCertificate.of("127.0.0.1", folder);
        Path configuration = Files.writeString(
                folder.resolve("slapd.conf"),
                """
                include %1$s/etc/ldap/schema/core.schema
                include %1$s/etc/ldap/schema/cosine.schema
                include %1$s/etc/ldap/schema/inetorgperson.schema
                modulepath %1$s/usr/lib/ldap
                moduleload back_mdb
                allow bind_anon_dn
                TLSCertificateFile %2$s
                TLSCertificateKeyFile %3$s
                database mdb
                directory %4$s
                suffix %5$s
                rootdn %6$s
                rootpw %7$s
                access to attrs=userPassword by tls_ssf=128 anonymous auth
                access to * by users read
                """
                        .formatted(
                                PROGRAMS,
                                certificate.file(),
                                certificate.key(),
                                folder,
                                BASE,
                                READER,
                                READERS_PASSWORD));
        int ldapPort = FreePort.find();
        String url = "ldap://127.0.0.1:" + ldapPort;
        ProcessBuilder command = new ProcessBuilder(
                        program.toString(), "-d", "none", "-f", configuration.toString(), "-h", url)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target/slapd.log").toFile());
        command.environment()
                .put("LD_LIBRARY_PATH", PROGRAMS.resolve("libraries").toString());
        slapd = command.start();
        eventually().until(() -> (admin = new LDAPConnection("127.0.0.1", ldapPort, READER, READERS_PASSWORD)) != null);
        admin.add("dn: " + BASE, "objectClass: domain", "dc: example");
        admin.add(
                "dn: " + JANE,
                "objectClass: inetOrgPerson",
                "cn: Doe, Jane",
                "sn: Doe",
                "uid: Jane",
                "userPassword: " + PASSWORD);
        admin.add("dn: " + TestDirectory.group("ops"), "objectClass: groupOfNames", "cn: ops", "member: " + JANE);
        settings = TestDirectory.settings(url, certificate, folder);
        settings.put("quiesce.sso.groups.administrator.ldap", TestDirectory.group("ops"));
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry registry) {
        settings.forEach((name, value) -> registry.add(name, () -> value));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (slapd != null) {
            slapd.destroy();
            slapd.waitFor();
        }
    }

    @Test
    void oneLoginServesAllApplicationsUntilThePersonIsRemoved() throws Exception {
        open("/runs");
        logIn("jane", "wrong");
        eventually().until(() -> text("[role=alert]").contains("the password is wrong"));
        logIn(" JANE ", PASSWORD);
        eventually().until(() -> text(".q-who").equals("jane"));
        for (String application : new String[] {"tasklist", "cockpit", "admin"}) {
            open("/camunda/app/%s/default/".formatted(application));
            eventually().until(() -> !browser.driver()
                    .findElements(By.cssSelector("li.account"))
                    .isEmpty());
        }

        admin.delete(JANE);
        eventually()
                .untilAsserted(() -> assertThat(open("/runs").getCurrentUrl()).contains("/login"));

        stop();
        logIn("jane", PASSWORD);
        eventually().until(() -> text("[role=alert]").contains("The directory is not available"));
        logIn("operator", "lab");
        eventually().until(() -> text(".q-who").equals("operator"));
    }

    private WebDriver open(String path) {
        browser.driver().get("http://127.0.0.1:" + port + path);
        return browser.driver();
    }

    private void logIn(String name, String password) {
        browser.driver().findElement(By.id("user")).sendKeys(name);
        browser.driver().findElement(By.id("password")).sendKeys(password, Keys.ENTER);
    }

    private String text(String selector) {
        return browser.driver().findElement(By.cssSelector(selector)).getText();
    }

    private static ConditionFactory eventually() {
        return soon().ignoreExceptions();
    }
}
