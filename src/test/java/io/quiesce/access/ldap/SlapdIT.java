package io.quiesce.access.ldap;

import static io.quiesce.access.ldap.TestDirectory.BASE;
import static io.quiesce.access.ldap.TestDirectory.PASSWORD;
import static io.quiesce.access.ldap.TestDirectory.READER;
import static io.quiesce.access.ldap.TestDirectory.READERS_PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.unboundid.ldap.sdk.LDAPConnection;
import io.quiesce.Quiesce;
import io.quiesce.runbooks.TestDiagrams;
import io.quiesce.scenario.browser.RealBrowser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.context.annotation.Import;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/** A person logs in with a real browser against Debian's slapd, which {@code .ci/slapd} unpacks. */
@Tag("matrix")
@SpringBootTest(
        classes = Quiesce.class,
        webEnvironment = WebEnvironment.RANDOM_PORT,
        properties = {
            "spring.datasource.url=jdbc:h2:mem:slapd",
            "server.address=127.0.0.1",
            "quiesce.inventory=src/test/resources/engine/inventory.yml",
            "quiesce.lab=true",
            "quiesce.sso.confirm-every=1s",
            "camunda.bpm.job-execution.enabled=false"
        })
@Import(TestDiagrams.class)
@DirtiesContext
class SlapdIT {

    private static final Path PROGRAMS = Path.of("target/slapd").toAbsolutePath();
    private static final String JANE = "cn=Doe\\, Jane," + BASE;

    private static Process slapd;
    private static LDAPConnection admin;
    private static Map<String, String> settings;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @LocalServerPort
    int port;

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
        int ldapPort = freePort();
        String url = "ldap://127.0.0.1:" + ldapPort;
        ProcessBuilder command = new ProcessBuilder(
                        program.toString(), "-d", "none", "-f", configuration.toString(), "-h", url)
                .redirectErrorStream(true)
                .redirectOutput(Path.of("target/slapd.log").toFile());
        command.environment()
                .put("LD_LIBRARY_PATH", PROGRAMS.resolve("libraries").toString());
        slapd = command.start();
        soon().until(() -> (admin = new LDAPConnection("127.0.0.1", ldapPort, READER, READERS_PASSWORD)) != null);
        admin.add("dn: " + BASE, "objectClass: domain", "dc: example");
        admin.add(
                "dn: " + JANE,
                "objectClass: inetOrgPerson",
                "cn: Doe, Jane",
                "sn: Doe",
                "uid: Jane",
                "userPassword: " + PASSWORD);
        admin.add("dn: " + TestDirectory.group("ops"), "objectClass: groupOfNames", "cn: ops", "member: " + JANE);
        settings = Map.of(
                "quiesce.ldap.url",
                url,
                "quiesce.ldap.ca-file",
                certificate.file().toString(),
                "quiesce.ldap.bind-dn",
                READER,
                "quiesce.ldap.bind-password-command",
                "echo " + READERS_PASSWORD,
                "quiesce.ldap.user-base",
                BASE,
                "quiesce.sso.groups.administrator.ldap",
                TestDirectory.group("ops"));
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
        soon().until(() -> text("[role=alert]").contains("the password is wrong"));
        logIn(" JANE ", PASSWORD);
        soon().until(() -> text(".q-who").equals("jane"));
        for (String application : new String[] {"tasklist", "cockpit", "admin"}) {
            open("/camunda/app/%s/default/".formatted(application));
            soon().until(() ->
                    !browser.driver().findElements(By.cssSelector("li.account")).isEmpty());
        }

        admin.delete(JANE);
        soon().untilAsserted(() -> assertThat(open("/runs").getCurrentUrl()).contains("/login"));

        stop();
        logIn("jane", PASSWORD);
        soon().until(() -> text("[role=alert]").contains("The directory is not available"));
        logIn("operator", "lab");
        soon().until(() -> text(".q-who").equals("operator"));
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

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(300))
                .ignoreExceptions();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
