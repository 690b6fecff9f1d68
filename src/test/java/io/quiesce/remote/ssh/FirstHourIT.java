package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Session;
import io.quiesce.manual.Page;
import io.quiesce.support.FreePort;
import io.quiesce.support.Part;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of a new team's first hour, against two OpenSSH servers behind a third. Each has keys of its own. */
@Tag(Part.SSH)
class FirstHourIT {

    private static final Path TUTORIAL = Path.of("docs/install.md");
    private static final List<OpenSshServer> SERVERS = new ArrayList<>();

    @TempDir
    private static Path machines;

    private static OpenSshServer bastion;
    private static OpenSshServer web1;
    private static OpenSshServer web2;

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>();

    @BeforeAll
    static void start() throws Exception {
        assumeThat(OpenSshServer.missing()).as("what is missing").isEmpty();
        bastion = machine("bastion");
        web1 = machine("web-1");
        web2 = machine("web-2");
    }

    private static OpenSshServer machine(String name) throws Exception {
        Path directory = Files.createDirectory(machines.resolve(name));
        OpenSshServer server = new OpenSshServer(directory);
        SERVERS.add(server);
        Files.writeString(
                directory.resolve("root/etc/machine-id"),
                UUID.randomUUID().toString().replace("-", ""));
        return server;
    }

    @AfterAll
    static void stop() throws InterruptedException {
        for (OpenSshServer server : SERVERS) {
            server.close();
        }
    }

    @Test
    void theTutorialLeadsToAPlanInFiveCommands() throws Exception {
        assumeThat(Stream.of(System.getenv("PATH").split(File.pathSeparator)))
                .as("ansible-inventory, of the package ansible-core")
                .anyMatch(place -> Files.isExecutable(Path.of(place, "ansible-inventory")));
        List<String> commands = new ArrayList<>(blocks("sh"));
        String importInstead = commands.remove(1);
        assertThat(commands).hasSize(5).allMatch(command -> command.lines().count() == 1);
        setUpWorkstation();

        type(importInstead, "");
        assertThat(folder.resolve("inventory.yml"))
                .content()
                .endsWith(blocks("yaml").get(0).replace("ops", "sudoer"));

        Files.delete(folder.resolve("inventory.yml"));

        assertThat(type(commands.get(0).replace("ops", "sudoer"), "")).contains(commands.get(1), commands.get(2));
        assertThat(type(commands.get(1), "yes\nyes\n"))
                .containsSubsequence(fingerprint(bastion), fingerprint(web1), fingerprint(web2), "Keys added: 3.");

        assertThat(type(commands.get(2), "")).contains(blocks("text").get(1));

        Path log = folder.resolve("server.log");
        Process server = launch(log, "sh", "-c", "exec " + commands.get(3));
        try {
            await().atMost(Duration.ofMinutes(4))
                    .until(() -> !server.isAlive() || Files.readString(log).contains("Quiesce is ready"));
            assertThat(log).content().contains("Quiesce is ready");
            String password = Files.readString(log).replaceFirst("(?s).*\n +password +(\\S+).*", "$1");

            assertThat(type(commands.get(4), password + "\n"))
                    .contains("On web-1, web-2", "Shut down hosts: shutdown -h now", "Plan hash");
        } finally {
            server.destroyForcibly().waitFor();
        }
        assertThat(bastion.log()).contains("Accepted publickey for dash");
    }

    @Test
    void keyscanAddsOnlyWhatAPersonAcceptsAndTrustsTheJumpHostFirst() throws Exception {
        String inventory = inventory(node("a", web1, "bash", false), node("b", web2, "bash", false));
        Path knownHosts = Files.writeString(folder.resolve("known_hosts"), "# without a line end");
        String bastionBefore = bastion.log();

        Session script = Session.of("inventory", "keyscan", inventory, "--json");
        Session no = Session.typing("no\n", "inventory", "keyscan", inventory);

        assertThat(List.of(script.exitCode(), no.exitCode())).containsOnly(1);
        assertThat(script.json().findValuesAsText("fingerprint")).containsExactly(fingerprint(bastion));
        assertThat(knownHosts).hasContent("# without a line end");
        assertThat(bastion.log().substring(bastionBefore.length())).doesNotContain("Accepted");

        Session two = Session.of(
                "inventory", "keyscan", inventory, "--accept", fingerprint(bastion), "--accept", fingerprint(web2));

        assertThat(two.exitCode()).isEqualTo(1);
        assertThat(knownHosts).hasContent("# without a line end\n" + known(bastion) + known(web2));
        assertThat(Session.typing("yes\n", "inventory", "keyscan", inventory).exitCode())
                .isZero();
        assertThat(Session.of("inventory", "keyscan", inventory).out()).contains("Keys added: 0. All hosts are known.");
    }

    @Test
    void keyscanNeverReplacesAChangedKey() throws Exception {
        String inventory = inventory(node("a", web1, "bash", false));
        String before = known(bastion) + Files.readString(web1.outdatedKnownHosts());
        Path knownHosts = Files.writeString(folder.resolve("known_hosts"), before);

        Session scan = Session.typing("yes\n", "inventory", "keyscan", inventory, "--accept", fingerprint(web1));

        assertThat(scan.exitCode()).isEqualTo(1);
        assertThat(scan.out()).contains("ssh-keygen -R");
        assertThat(knownHosts).hasContent(before);
    }

    @Test
    void checkTellsTheFaultsOfLoginAndSudoApartAndWritesNothing() throws Exception {
        Files.writeString(folder.resolve("known_hosts"), known(bastion) + known(web1));

        assertThat(connect(0, node("a", web1, "bash", false))).containsExactly("OK WARNING OK NONE");
        assertThat(connect(1, node("a", web1, "asked", true), node("b", web2, "bash", false)))
                .containsExactly("OK FAILED OK NONE", "FAILED UNKNOWN UNKNOWN NONE");
        assertThat(connect(1, node("a", web1, "stranger", true))).containsExactly("FAILED UNKNOWN UNKNOWN NONE");
        assertThat(web1.home("bash")).isEmptyDirectory();
        assertThat(Session.of("check", "--connect", inventory(node("b", web2, "bash", false)))
                        .out())
                .containsPattern("b +failed .* Run 'quiesce inventory keyscan'");
    }

    @Test
    void checkTriesTheBmcAndNamesAnUnreadableKey() throws Exception {
        Files.writeString(folder.resolve("known_hosts"), known(bastion) + known(web1));
        Files.writeString(folder.resolve("bmc"), "planted-password");
        String power = ", power: { redfish: { url: 'http://127.0.0.1:%d', user: a, password-file: bmc } } }";
        String node = node("a", web1, "sudoer", true).replace(" }", power.formatted(FreePort.find()));

        assertThat(connect(1, node)).containsExactly("OK OK OK FAILED");
        assertThat(Session.of("check", "--connect", inventory(node.replace("/identity", "/absent")))
                        .out())
                .containsPattern("Warning: .*/absent")
                .doesNotContain("planted-password");
    }

    private List<String> connect(int exitCode, String... nodes) throws IOException {
        Session check = Session.of("check", "--connect", "--json", inventory(nodes));
        assertThat(check.exitCode()).as(check.out()).isEqualTo(exitCode);
        List<String> rows = new ArrayList<>();
        for (JsonNode node : check.json().path("nodes")) {
            rows.add(String.join(" ", node.findValuesAsText("status")));
        }
        return rows;
    }

    private static String node(String name, OpenSshServer server, String user, boolean sudo) {
        return "{ name: %s, address: 127.0.0.1, port: %d, user: %s, sudo: %b, identity: %s }"
                .formatted(name, server.port(), user, sudo, server.identity());
    }

    /** Writes an inventory, and returns the option that names it. */
    private String inventory(String... nodes) throws IOException {
        String text = """
                quiesce:
                  ssh:
                    known-hosts: known_hosts
                    jump: [{ address: 127.0.0.1, port: %d, user: dash, identity: %s }]
                  clusters: [{ name: web, stack: hosts, nodes: [%s] }]
                """.formatted(bastion.port(), bastion.identity(), String.join(", ", nodes));
        return "--inventory=" + Files.writeString(folder.resolve("inventory.yml"), text);
    }

    private static String known(OpenSshServer server) throws IOException {
        return Files.readString(server.knownHosts());
    }

    /** As OpenSSH computes it. */
    private static String fingerprint(OpenSshServer server) throws IOException {
        Process keygen =
                new ProcessBuilder("ssh-keygen", "-lf", server.knownHosts().toString()).start();
        return new String(keygen.getInputStream().readAllBytes()).split(" ")[1];
    }

    /** Writes the tutorial's files, with the addresses and accounts of our servers. */
    private void setUpWorkstation() throws IOException {
        Path keys = Files.createDirectory(folder.resolve(".ssh"));
        Files.copy(bastion.identity(), keys.resolve("bastion"));
        Files.copy(web1.identity(), keys.resolve("ops"));
        Files.writeString(
                machines.resolve("web-2/root/etc/ssh/authorized_keys"),
                Files.readString(machines.resolve("web-1/root/etc/ssh/authorized_keys")),
                StandardOpenOption.APPEND);
        Files.writeString(folder.resolve("hosts.ini"), blocks("ini").get(0).replace("ops", "sudoer"));
        Files.writeString(
                folder.resolve("ssh_config"),
                blocks("text")
                                .get(0)
                                .replaceAll("HostName .*", "HostName 127.0.0.1")
                                .replace("User jump", "User dash")
                        + "Host bastion\n Port %d\nHost web-1\n Port %d\nHost web-2\n Port %d\n"
                                .formatted(bastion.port(), web1.port(), web2.port()));
        Path bin = Files.createDirectory(folder.resolve("bin"));
        Files.writeString(
                bin.resolve("quiesce"),
                "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -Duser.home='%s' -jar '%s' \"$@\"\n"
                        .formatted(System.getProperty("java.home"), folder, System.getProperty("packagedJar")));
        Files.setPosixFilePermissions(bin.resolve("quiesce"), PosixFilePermissions.fromString("rwx------"));
        String port = String.valueOf(FreePort.find());
        environment.putAll(Map.of(
                "PATH",
                bin + File.pathSeparator + System.getenv("PATH"),
                "HOME",
                folder.toString(),
                "LC_ALL",
                "C.UTF-8",
                "TERM",
                "dumb",
                "SERVER_PORT",
                port,
                "QUIESCE_SERVER",
                "http://127.0.0.1:" + port));
    }

    private static List<String> blocks(String language) throws IOException {
        return Pattern.compile("(?ms)^```" + language + "\n(.*?)^```")
                .matcher(Page.read(TUTORIAL).section("## Get your first plan"))
                .results()
                .map(block -> block.group(1))
                .toList();
    }

    /** Runs a command on a real terminal, where a person types the answers. It must succeed. */
    private String type(String command, String answers) throws Exception {
        Path screen = Files.createTempFile(folder, "screen", ".log");
        Process terminal = launch(screen, "script", "-qec", command, "/dev/null");
        try {
            terminal.getOutputStream().write(answers.getBytes());
            terminal.getOutputStream().flush();
            boolean ended = terminal.waitFor(3, TimeUnit.MINUTES);
            String shown = Files.readString(screen).replace("\r", "");
            assertThat(ended && terminal.exitValue() == 0)
                    .as("%s%s", command, shown)
                    .isTrue();
            return shown;
        } finally {
            terminal.destroyForcibly();
        }
    }

    private Process launch(Path output, String... command) throws IOException {
        ProcessBuilder process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        process.environment().clear();
        process.environment().putAll(environment);
        return process.start();
    }
}
