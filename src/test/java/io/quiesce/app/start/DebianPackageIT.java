package io.quiesce.app.start;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.FreePort;
import io.quiesce.Part;
import io.quiesce.app.start.DebianMachine.Said;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An administrator does what the pages in {@code docs/how-to} say, on a Debian that has nothing of Quiesce yet. */
@Tag(Part.UPGRADE)
class DebianPackageIT {

    private static final Duration START = Duration.ofMinutes(3);
    private static final Pattern SCRIPT = Pattern.compile("```sh\\n(.*?)```", Pattern.DOTALL);
    private static final Pattern PASSWORD = Pattern.compile("password +(\\S+)");

    /** Has one node, which the test never contacts. */
    private static final String INVENTORY =
            """
            quiesce:
              clusters:
                - name: racks
                  stack: racks
                  nodes:
                    - { name: r1, address: 127.0.0.1, port: 10001 }
            """;

    @TempDir
    Path scratch;

    private DebianMachine debian;
    private int port;

    @BeforeEach
    void aNewMachine() throws Exception {
        assumeThat(DebianMachine.missing()).as("what is missing").isEmpty();
        debian = new DebianMachine(scratch);
        port = FreePort.find();
    }

    @AfterEach
    void itIsGone() throws InterruptedException {
        if (debian != null) {
            debian.close();
        }
    }

    @Test
    void anAdministratorInstallsUpgradesSavesAndRemovesItByThePage() throws Exception {
        List<String> install = scripts("install.md", "Debian package");
        List<String> backup = scripts("database.md", "Backup");

        assertThat(done(install.get(0))).contains("Quiesce starts when /etc/quiesce/inventory.yml is there.");
        assertThat(done("stat -c '%n %U %G %a' /etc/quiesce /etc/quiesce/application.yml /var/lib/quiesce")
                        .lines())
                .contains(
                        "/etc/quiesce root quiesce 750",
                        "/etc/quiesce/application.yml root quiesce 640",
                        "/var/lib/quiesce quiesce quiesce 750");
        assertThat(debian.run("sudo -u nobody cat /etc/quiesce/application.yml").code())
                .as("another user reads the settings")
                .isNotZero();
        assertThat(debian.run("systemctl is-active quiesce").code())
                .as("it runs without an inventory")
                .isNotZero();

        // a person edits the inventory, and collects the keys of hosts
        done(install.get(1).replaceAll("(?m)^sudoedit.*$", ""));
        done("cat > /etc/quiesce/inventory.yml <<'inventory'\n" + INVENTORY + "inventory");
        done("sudo -u quiesce touch /var/lib/quiesce/.ssh/known_hosts");
        done("sed -i 's/port: 8080/port: " + port + "/' /etc/quiesce/application.yml");
        done(install.get(2));
        awaitReady();

        String password = password(done(install.get(3)));
        assertThat(logIn(password)).isEqualTo(200);
        assertThat(done("cat /run/quiesce.journal"))
                .contains("/var/lib/quiesce/new-password")
                .doesNotContain(password);

        done(
                "java -Xshare:on -XX:SharedArchiveFile=/var/cache/quiesce/classes.jsa -jar /usr/share/quiesce/quiesce.jar --version");

        done(newerPackage());
        assertThat(done(install.get(0).lines().findFirst().orElseThrow())).doesNotContain("Quiesce starts when");
        awaitReady();
        assertThat(logIn(password)).as("after an upgrade").isEqualTo(200);
        assertThat(done("stat -c '%G %a' /etc/quiesce/application.yml")).contains("quiesce 640");

        done(backup.get(0));
        assertThat(done("stat -c %a quiesce-backup.tar.gz")).contains("600");
        awaitReady();
        assertThat(done("sudo apt purge quiesce")).contains("stays in /var/lib/quiesce", "To delete both for ever");
        assertThat(debian.run("systemctl is-active quiesce").code()).isNotZero();
        assertThat(done("ls /var/lib/quiesce/data")).contains("quiesce.mv.db");
        assertThat(debian.run("ls /etc/quiesce/application.yml").code()).isNotZero();
        assertThat(debian.run("ls /var/cache/quiesce").code()).isNotZero();

        done("rm -r /var/lib/quiesce /etc/quiesce && deluser --system quiesce");
        done(install.get(0));
        done(backup.get(1));
        awaitReady();
        assertThat(logIn(password)).as("after a restore").isEqualTo(200);
    }

    @Test
    void lintianAndSystemdFindNoFault() throws IOException {
        assertThat(done("lintian --allow-root --fail-on none quiesce.deb").strip())
                .isEmpty();

        done("apt install ./quiesce.deb");
        assertThat(done("systemd-analyze verify quiesce.service").strip()).isEmpty();
        assertThat(done("cd / && sudo -u nobody quiesce --version")).containsPattern("Quiesce \\d");
        assertThat(done("bash -c '. /usr/share/bash-completion/completions/quiesce && complete -p quiesce'"))
                .contains("-F _quiesce");
        // earlier releases have 0.1.0~ and the time of their build
        done("dpkg --compare-versions $(dpkg-deb -f quiesce.deb Version) gt 0.1.0");
        done(
                """
                cd /usr/share/doc/quiesce
                grep -q 'HeroDevs NES License' THIRD-PARTY-NOTICES.txt
                grep -q CycloneDX sbom.cdx.json
                test -s $(grep -o '/usr/share/.*' /etc/quiesce/application.yml)
                """);
    }

    private String done(String script) throws IOException {
        Said said = debian.run(script);
        assertThat(said.code()).as("%s%n%s", script, said.text()).isZero();
        return said.text();
    }

    /** The commands of a section, block by block. */
    private static List<String> scripts(String file, String section) throws IOException {
        String page = Files.readString(Path.of("docs/how-to", file));
        int from = page.indexOf("\n## " + section + "\n");
        assertThat(from).as("the section " + section).isPositive();
        List<String> scripts = new ArrayList<>();
        for (Matcher found = SCRIPT.matcher(page.substring(from, page.indexOf("\n## ", from + 1))); found.find(); ) {
            scripts.add(found.group(1));
        }
        return scripts;
    }

    private static String newerPackage() {
        return """
                dpkg-deb -R quiesce.deb newer
                sed -i 's/^Version: .*/&.1/' newer/DEBIAN/control
                dpkg-deb -Znone -b newer quiesce.deb
                """;
    }

    private static String password(String printed) {
        Matcher password = PASSWORD.matcher(printed);
        assertThat(password.find()).as(printed).isTrue();
        return password.group(1);
    }

    private void awaitReady() {
        await().atMost(START)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(() -> get("/actuator/health/readiness") == 200);
    }

    private int logIn(String password) throws IOException, InterruptedException {
        String login = Base64.getEncoder().encodeToString(("admin:" + password).getBytes(StandardCharsets.UTF_8));
        return get("/runs", "Authorization", "Basic " + login);
    }

    private int get(String path, String... headers) throws IOException, InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HttpClient.newHttpClient()
                .send(request.build(), BodyHandlers.discarding())
                .statusCode();
    }
}
