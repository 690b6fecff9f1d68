package io.quiesce.access.directory;

import static io.quiesce.access.directory.TestDirectory.BASE;
import static io.quiesce.access.directory.TestDirectory.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.access.WithDirectory;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.support.Part;
import java.nio.file.Path;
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

    private static final String JANE = "cn=Doe\\, Jane," + BASE;

    private static Slapd slapd;

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        slapd = new Slapd(folder);
        slapd.admin.add(
                "dn: " + JANE,
                "objectClass: inetOrgPerson",
                "cn: Doe, Jane",
                "sn: Doe",
                "uid: Jane",
                "userPassword: " + PASSWORD);
        slapd.admin.add("dn: " + TestDirectory.group("ops"), "objectClass: groupOfNames", "cn: ops", "member: " + JANE);
        slapd.settings.put("quiesce.sso.groups.administrator.ldap", TestDirectory.group("ops"));
    }

    @DynamicPropertySource
    static void settings(DynamicPropertyRegistry registry) {
        slapd.settings.forEach((name, value) -> registry.add(name, () -> value));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (slapd != null) {
            slapd.stop();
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
            eventually()
                    .until(() -> !browser.driver()
                            .findElements(By.cssSelector("li.account"))
                            .isEmpty());
        }

        slapd.admin.delete(JANE);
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
