package io.quiesce.stacks.openvstorage.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.stacks.openvstorage.node.Fixtures.NodeBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FrameworkProbeTest {

    private static final Target M1 = new Target("ovs", "m1");
    private static final String MEMBERS = """
            [global]
            cluster_id = %s
            cluster = M1,M2

            [M1]
            ip = 10.0.0.1
            client_port = 26400
            [M2]
            ip=10.0.0.2
            """;
    private static final List<ArakoonPeer> BOTH =
            List.of(new ArakoonPeer("M1", "10.0.0.1"), new ArakoonPeer("M2", "10.0.0.2"));

    @TempDir
    Path directory;

    private static NodeBuilder node(String... units) {
        NodeBuilder node = Fixtures.node("M1").services(units);
        node.era = ReleaseEra.CONFIG_STORE;
        return node;
    }

    private SimulatedHost host(String answers) {
        return new SimulatedHost(directory)
                .file("/opt/OpenvStorage/config/arakoon_cacc.ini", MEMBERS.formatted("my-store"))
                .file("/members", MEMBERS.formatted("any"))
                .program("ovs", "case $3 in\n" + answers + "\nesac");
    }

    private FrameworkConfiguration read(SimulatedHost host, NodeBuilder node) {
        return new FrameworkProbe(host).read(M1, node.build()).framework();
    }

    @Test
    void readsTheMembersOfEachClusterWhateverItIsCalled() {
        FrameworkConfiguration frameworkConfiguration = read(host("""
                        ovs/framework/arakoon_clusters) echo '{"ovsdb": "my-db", "voldrv": "voldrv"}' ;;
                        ovs/arakoon/my-db/config|ovs/arakoon/be1-abm/config) cat /members ;;"""), node("ovs-arakoon-be1-abm"));

        assertThat(frameworkConfiguration.clusters()).isEqualTo(Map.of("config", BOTH, "my-db", BOTH, "be1-abm", BOTH));
        assertThat(frameworkConfiguration.outside()).isEmpty();
    }

    @Test
    void knowsWhatRunsOnOtherMachinesAndTakesNoPasswordAlong() {
        SimulatedHost host = host("""
                ovs/framework/messagequeue) printf '{"password": "secret",\\n "metadata": {"internal": false}}' ;;
                ovs/framework/memcache) echo '{"metadata": {"internal": true}}' ;;""");

        assertThat(read(host, node()).outside()).isEqualTo(Set.of("rabbitmq-server"));
        Command command = Command.readOnly("look", FrameworkProbe.script(node().build()), Duration.ofSeconds(9));
        assertThat(((Exited) host.run(M1, command)).out().text())
                .contains("@rabbitmq-server")
                .doesNotContain("secret");
    }

    @Test
    void readsTheFilesOfTheOldEra() {
        NodeBuilder node = node("ovs-arakoon-ovsdb");
        node.era = ReleaseEra.CONFIG_FILES;
        SimulatedHost host = new SimulatedHost(directory)
                .file("/opt/OpenvStorage/config/arakoon/ovsdb/ovsdb.cfg", MEMBERS.formatted("ovsdb"));

        assertThat(read(host, node).clusters()).isEqualTo(Map.of("ovsdb", BOTH));
    }

    @Test
    void knowsNothingWhereTheStoreDoesNotAnswer() {
        SimulatedHost host = host("*) echo 'No Master' >&2; exit 1 ;;");

        assertThat(read(host, node("ovs-arakoon-ovsdb"))).isEqualTo(FrameworkConfiguration.UNKNOWN);
    }
}
