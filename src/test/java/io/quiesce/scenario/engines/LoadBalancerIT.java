package io.quiesce.scenario.engines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.scenario.Run;
import io.quiesce.scenario.ScenarioIT;
import io.quiesce.scenario.Unpacked;
import io.quiesce.scenario.browser.OurPages;
import io.quiesce.scenario.browser.RealBrowser;
import io.quiesce.support.FreePort;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Keys;

/** Two engines behind the HAProxy of the manual, as an operator's browser sees them. */
@Tag(Part.CRASH)
class LoadBalancerIT {

    private static final By APPROVE =
            By.xpath("//*[@id='questions']//button[starts-with(normalize-space(),'Approve')]");

    @RegisterExtension
    final RealBrowser browser = new RealBrowser();

    private final OurPages pages = new OurPages(browser);
    private final int front = FreePort.find();

    @TempDir
    Path folder;

    private Process haproxy;

    @AfterEach
    void stopHaproxy() {
        if (haproxy != null) {
            haproxy.destroyForcibly().onExit().join();
        }
    }

    @Test
    void anOperatorLogsInAgainAndApprovesOnTheEngineThatIsLeft() throws Exception {
        Path program = Unpacked.program("usr/sbin/haproxy");
        try (SharedDatabase shared = new SharedDatabase(folder)) {
            Map<String, Forked> engines = Map.of("east", shared.engine("east"), "west", shared.engine("west"));
            startHaproxy(
                    program,
                    engines.get("east").awaitPort(),
                    engines.get("west").awaitPort());
            Run run = SharedDatabase.start(engines.get("east").awaitPort(), ScenarioIT.SHUTDOWN);
            browser.driver().executeCdpCommand("Security.setIgnoreCertificateErrors", Map.of("ignore", true));

            open("/runs/" + run.id());
            logIn();
            pages.see(APPROVE);
            open("/camunda/app/tasklist/default/");
            pages.sees(By.className("tasks-list"), "Approve plan");
            open("/runs/" + run.id());
            pages.see(APPROVE);
            String first = engineOfBrowser();
            assertThat(browser.driver().manage().getCookies()).allMatch(Cookie::isSecure);

            engines.get(first).kill();

            pages.sees(By.id("trouble"), "You are logged out");
            browser.driver().navigate().refresh();
            logIn();
            pages.see(APPROVE).click();

            String left = engineOfBrowser();
            assertThat(left).isNotEqualTo(first);
            assertThat(new Run(engines.get(left).awaitPort(), run.id()).end()).isEqualTo("End_EnvironmentIsOff");
            pages.sees(By.id("state"), "Environment is off");
            shared.assertAllWasDoneOnce();
        }
    }

    private void open(String path) {
        browser.driver().get("https://localhost:" + front + path);
    }

    private void logIn() {
        pages.see(By.id("user")).sendKeys("operator");
        pages.see(By.id("password")).sendKeys("lab", Keys.ENTER);
    }

    private String engineOfBrowser() {
        return browser.driver().manage().getCookieNamed("ENGINE").getValue();
    }

    private void startHaproxy(Path program, int east, int west) throws IOException, InterruptedException {
        String certificate =
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout quiesce.pem -out quiesce.pem";
        assertThat(start(certificate.split(" ")).waitFor()).isZero();
        String example = Files.readString(Path.of("docs/server.md"))
                .split("```haproxy\n")[1]
                .split("```")[0];
        Files.writeString(
                folder.resolve("haproxy.cfg"),
                example.replace("bind :443", "bind 127.0.0.1:" + front)
                        .replace("/etc/ssl/private/", folder + "/")
                        .replace("10.0.0.11:8080", "127.0.0.1:" + east)
                        .replace("10.0.0.12:8080", "127.0.0.1:" + west));
        assertThat(folder.resolve("haproxy.cfg")).content().doesNotContain("10.0.0.", ":443", "/etc/");
        haproxy = start(program.toString(), "-db", "-f", "haproxy.cfg");
        await().atMost(Run.PATIENCE).ignoreExceptions().until(() -> {
            try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), front)) {
                return socket.isConnected();
            }
        });
    }

    private Process start(String... command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(command).directory(folder.toFile());
        process.environment().put("LD_LIBRARY_PATH", Unpacked.libraries());
        return process.redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }
}
