package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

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
        "web-1=192.0.2.1 web-2=b:2222, web-1 web-2",
        "x=192.0.2.1 a.east a.west, x a.east a.west",
        "null no, null no"
    })
    void namesEachNodeAfterItsHost(String hosts, String names) {
        init("hosts " + hosts);

        assertThat(cluster().nodes()).extracting(Node::name).containsExactly(names.split(" "));
    }

    @Test
    void takesANameWithItsAddressAndRoles() {
        init("ceph ce-1=192.0.2.1:2222=mon,osd ce-2=b=osd");

        assertThat(cluster().nodes())
                .extracting(
                        Node::name,
                        Node::address,
                        Node::port,
                        node -> node.roles().size())
                .containsExactly(tuple("ce-1", "192.0.2.1", 2222, 2), tuple("ce-2", "b", 22, 1));
    }

    @Test
    void knowsVeritasByItsName() {
        assertThat(init("veritas vx1 vx2").out()).doesNotContain("Warning");
        assertThat(cluster().stack().id()).isEqualTo("vxvm");
    }

    @Test
    void writesTheUsersOwnRolesWhenToldSo() {
        assertThat(init("hosts a=web --custom").out()).doesNotContain("Warning");
        assertThat(cluster().nodes().get(0).roles()).containsExactly(new Role("web"));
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
                "cehp a | Did you mean ceph?",
                "web-1 web-2 web-3 | The stack comes before the hosts",
                "Mine a --custom | lower-case",
                "ceph a=mons,osds | 'mons', expected one of mon, osd, mgr, mds, rgw, admin, client. Did you mean mon?",
                "hosts a=b | NAME=ADDRESS:22",
                "hosts a=192.0.2.1 a=192.0.2.2 | also at",
                "hosts =192.0.2.1 | name",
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

        Session init = Session.of("init", "mine", "a", "--custom", "--json", "--output=" + output);

        assertThat(init.json().at("/warnings/0").asText()).contains("no runbooks for the stack 'mine'");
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
