package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.app.cli.Exit;
import io.quiesce.app.cli.Session;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class InitCommandTest {

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.quiesce.app.cli.inventory.BuiltInStacks#shippedIds")
    void eachStacksInventoryPassesCheckAlsoWithItsExamples(String stack) throws IOException {
        assertThat(Session.of("init", "--help").out().replaceAll("-\n +", "-")).contains(stack);
        assertThat(init(stack + " a b c").exitCode()).isZero();
        assertThat(Session.of("check", "--inventory=" + file()).out()).endsWith("is valid: 1 cluster, 3 nodes.\n");

        Files.writeString(file(), Files.readString(file()).replaceAll("(?m)^( +)# (?![A-Z]|config|  power)", "$1"));

        assertThat(cluster().applications()).hasSize(1);
    }

    @Test
    void takesPortsRolesAndAUser() {
        init("ceph a.example.org:2222=mon,mgr --user ops --cluster east");

        Node node = cluster().nodes().get(0);
        assertThat(cluster().name()).isEqualTo("east");
        assertThat(node.address()).isEqualTo("a.example.org");
        assertThat(node.port()).isEqualTo(2222);
        assertThat(node.roles()).extracting(Role::word).containsExactlyInAnyOrder("mon", "mgr");
        assertThat(node.ssh().user()).isEqualTo("ops");
        assertThat(node.ssh().sudo()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "a.example.org b:2222, a b",
        "a.east a.west, a.east a.west",
        "127.0.0.1:1 127.0.0.1:2, 127.0.0.1-1 127.0.0.1-2",
        "192.0.2.1 2001:db8::1 [2001:db8::2]:2222, 192.0.2.1 2001-db8-1 2001-db8-2",
        "null no, null no"
    })
    void namesEachNodeAfterItsHost(String hosts, String names) {
        init("hosts " + hosts);

        assertThat(cluster().nodes()).extracting(Node::name).containsExactly(names.split(" "));
    }

    @Test
    void leavesTheUserToAnSshConfig() throws IOException {
        Path config = Files.writeString(folder.resolve("ssh_config"), "User ada\n");

        init("hosts a --ssh-config " + Path.of("").toAbsolutePath().relativize(config));

        assertThat(file()).content().contains("config: ssh_config\n");
        assertThat(cluster().nodes().get(0).ssh().user()).isEqualTo("ada");
    }

    @Test
    void writesWhatTheManualShows() throws IOException {
        String section = Page.read(Path.of("docs/install.md")).section("### 1. Write the inventory");
        Path config = Files.createFile(folder.resolve("ssh_config"));

        init(section.replaceFirst("(?s).*?\nquiesce init ([^\n]*).*", "$1").replace("ssh_config", config.toString()));

        String written = Files.readString(file()).replace(folder + "/", "").replaceAll("(?m)^ *(#.*)?\n", "");
        assertThat(section).contains("```yaml\n" + written + "```");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "hosts | HOST",
                "Ceph a | expected one of ceph, hosts",
                "hosts a,b | Separate hosts with spaces",
                "hosts ops@a | --user",
                "hosts a:65536 | a:65536",
                "hosts a a | also at",
                "hosts a= | roles",
                "hosts a --cluster a/b | a/b",
                "hosts a --user a:b | a login name",
                "hosts a --ssh-config absent | absent",
                "open-vstorage a=mastr | did you mean master?",
                "open-vstorage a=extra | at least one master"
            })
    void wrongArgumentsWriteNothing(String line, String advice) {
        Session init = init(line);

        assertThat(init.exitCode()).isEqualTo(Exit.USAGE);
        assertThat(init.err()).contains(advice);
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void neverOverwritesAFile() throws IOException {
        Files.writeString(file(), "mine");

        assertThat(init("hosts a").exitCode()).isEqualTo(Exit.FAULT);
        assertThat(file()).hasContent("mine");
    }

    @Test
    void neverWritesThroughALink() throws IOException {
        Files.createSymbolicLink(file(), folder.resolve("elsewhere"));

        assertThat(init("hosts a").err()).contains("already exists");
        assertThat(folder.resolve("elsewhere")).doesNotExist();
    }

    @Test
    void reportsAnUnknownStackAndTheNextCommandAsJson() {
        Path output = folder.resolve("my hosts.yml");

        Session init = Session.of("init", "cehp", "a", "--json", "--output=" + output);

        assertThat(init.json().at("/warnings/0").asText()).endsWith("Did you mean ceph?");
        assertThat(init.json().path("next").asText()).isEqualTo("quiesce inventory keyscan --inventory '%s'", output);
    }

    private Session init(String line) {
        return Session.of(Stream.concat(Stream.of("init", "--output=" + file()), Stream.of(line.split(" ")))
                .toArray(String[]::new));
    }

    private Path file() {
        return folder.resolve("inventory.yml");
    }

    private Cluster cluster() {
        return InventoryCommand.require(file()).clusters().get(0);
    }
}
