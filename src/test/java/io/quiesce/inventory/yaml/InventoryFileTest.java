package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.inventory.Application;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.IpmiPrivilege;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.Stack;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.support.SshLogins;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InventoryFileTest extends InventoryFolder {

    @Test
    void readsAClusterWithEveryDefault() {
        Inventory inventory = read(ONE_NODE);

        Cluster cluster = inventory.cluster("ovs-lab").orElseThrow();
        Node node = cluster.node("ovs-m1").orElseThrow();
        assertThat(cluster.stack()).isEqualTo(OpenVStorage.STACK);
        assertThat(cluster.vpools()).isEmpty();
        assertThat(node.address()).isEqualTo("10.0.0.11");
        assertThat(node.port()).isEqualTo(22);
        assertThat(node.roles()).containsExactly(OpenVStorage.MASTER);
        assertThat(node.power()).isEmpty();
        assertThat(node.ssh())
                .isEqualTo(SshLogins.withKey(
                        "root",
                        home.resolve(".ssh/id_ed25519"),
                        home.resolve(".ssh/known_hosts"),
                        Duration.ofSeconds(10),
                        Optional.empty(),
                        false));
    }

    @Test
    void readsSettingsOfANodeBeforeThoseOfItsClusterBeforeThoseOfAll() throws IOException {
        Files.writeString(folder.resolve("cluster-key"), "a key");

        Inventory inventory = read("""
                quiesce:
                  ssh: { user: ops, port: 2200, connect-timeout: 500ms, jump: "jumper@bastion", sudo: true }
                  clusters:
                    - name: vx
                      stack: vxvm
                      ssh: { identity: cluster-key, connect-timeout: 2m, jump: "gate@[fd00::1]:2022" }
                      nodes:
                        - { name: a, address: a.example }
                        - { name: b, address: b.example, user: root, port: 23, sudo: no }
                        - { name: c, address: c.example, ssh: { user: carl, jump: none, connect-timeout: PT7S } }
                """);

        Cluster cluster = inventory.clusters().get(0);
        assertThat(cluster.nodes()).extracting(Node::port).containsExactly(2200, 23, 2200);
        assertThat(cluster.nodes()).extracting(it -> it.ssh().user()).containsExactly("ops", "root", "carl");
        assertThat(cluster.nodes()).extracting(it -> it.ssh().sudo()).containsExactly(true, false, true);
        assertThat(cluster.nodes())
                .extracting(it -> it.ssh().options().keys().identities())
                .containsOnly(List.of(folder.resolve("cluster-key")));
        assertThat(cluster.nodes())
                .extracting(it -> it.ssh().options().connectTimeout())
                .containsExactly(Duration.ofMinutes(2), Duration.ofMinutes(2), Duration.ofSeconds(7));
        assertThat(cluster.nodes())
                .extracting(it -> it.ssh().jump().map(jump -> new JumpHost(jump.user(), jump.host(), jump.port())))
                .containsExactly(
                        Optional.of(new JumpHost("gate", "fd00::1", 2022)),
                        Optional.of(new JumpHost("gate", "fd00::1", 2022)),
                        Optional.empty());
    }

    @ParameterizedTest
    @CsvSource({
        "node1, node1, 22",
        "node1:2222, node1, 2222",
        "10.0.0.11:2222, 10.0.0.11, 2222",
        "fd00::1, fd00::1, 22",
        "fd00::1:2222, fd00::1:2222, 22",
        "[fd00::1], fd00::1, 22",
        "[fd00::1]:2222, fd00::1, 2222"
    })
    void readsAnAddressWithOrWithoutAPort(String address, String host, int port) {
        Inventory inventory = read(ONE_NODE.replace("10.0.0.11", '"' + address + '"'));
        Node node = inventory.clusters().get(0).nodes().get(0);

        assertThat(node.address()).isEqualTo(host);
        assertThat(node.port()).isEqualTo(port);
    }

    @Test
    void readsVpoolsWithFilesAndUrls() {
        Inventory inventory = read(ONE_NODE + """
                      vpools:
                        - { name: vpool1, mount: /mnt/vpool1, config: /opt/vpool1.json }
                        - { name: vpool2, mount: /mnt/vpool2, config: "arakoon://config/vpool2?ini=/x" }
                """);

        assertThat(inventory.clusters().get(0).vpools())
                .containsExactly(
                        new VPool("vpool1", "/mnt/vpool1", "/opt/vpool1.json"),
                        new VPool("vpool2", "/mnt/vpool2", "arakoon://config/vpool2?ini=/x"));
    }

    @Test
    void readsApplicationsInTheOrderInWhichTheyAreHalted() {
        Inventory inventory = read("""
                quiesce:
                  clusters:
                    - name: vx
                      stack: vxvm
                      nodes: [{ name: a, address: a }]
                      applications:
                        - { name: reporting, running: "pgrep -x reportd", halt: "kill $(cat r.pid)", start: reportd }
                        - { name: export, running: "true", halt: "a && b", start: "a; b" }
                """);

        assertThat(inventory.clusters().get(0).applications())
                .containsExactly(
                        new Application(
                                "reporting",
                                "pgrep -x reportd",
                                "kill $(cat r.pid)",
                                "reportd",
                                Optional.empty(),
                                Optional.empty()),
                        new Application("export", "true", "a && b", "a; b", Optional.empty(), Optional.empty()));
    }

    @Test
    void readsTheFactsOfACluster() {
        Inventory inventory = read("""
                quiesce:
                  clusters:
                    - &first
                      name: a
                      stack: ceph
                      nodes: [{ name: a1, address: a1, roles: [mon] }]
                      facts: &usual { pools: [rbd, "two words"], replicas: 3, client: ledger }
                      applications: [{ name: ledger, running: x, halt: y, start: z }]
                    - name: b
                      stack: open-vstorage
                      nodes: [{ name: b1, address: b1, roles: [master] }]
                      facts: { <<: *usual, replicas: "2" }
                      applications: [{ name: ledger, running: x, halt: y, start: z }]
                """);

        assertThat(inventory.clusters().get(0).facts())
                .isEqualTo(Map.of(
                        "pools", List.of("rbd", "two words"), "replicas", List.of("3"), "client", List.of("ledger")));
        assertThat(inventory.clusters().get(1).facts())
                .containsEntry("replicas", List.of("2"))
                .hasSize(3);
        assertThat(inventory.clusters())
                .allSatisfy(cluster -> assertThat(cluster.applications()).hasSize(1));
    }

    @Test
    void readsEveryKindOfPowerControlWithoutItsSecret() {
        List<Node> nodes = readNodes("""
                - { name: a, address: a, power: { redfish: { url: "https://bmc-a", user: adm, password-file: a.pw, system: "1", certificate: ca.pem } } }
                - { name: b, address: b, power: { redfish: { url: "http://127.0.0.1:8000", user: adm, password-env: BMC } } }
                - { name: c, address: c, power: { ipmi: { address: 10.1.1.1, user: adm, password-file: a, cipher-suite: 3, privilege: operator, through: ops@mgmt } } }
                - { name: d, address: d, power: { ipmi: { address: 10.1.1.2, user: adm, password-file: ~/d.pw } } }
                - { name: e, address: e, power: { wake-on-lan: { mac: 52-54-00-12-34-5A } } }
                - { name: f, address: f, power: by-hand }
                - { name: g, address: g, power: { by-hand: } }
                - { name: h, address: h }
                - { name: i, address: i, power: { redfish: { url: "https://bmc-i", user: adm, password-env: BMC, auth: session } } }
                - { name: j, address: j, power: { redfish: { url: "https://bmc-j", user: adm, password-env: BMC, auth: basic } } }
                - { name: k, address: k, power: { wake-on-lan: { mac: "52:54:00:12:34:5b", broadcast: 10.0.0.255, port: 7 } } }
                """);

        assertThat(nodes)
                .extracting(Node::power)
                .containsExactly(
                        Optional.of(new Bmc.Redfish(
                                URI.create("https://bmc-a"),
                                "adm",
                                new SecretSource.SecretFile(folder.resolve("a.pw")),
                                Optional.of("1"),
                                Optional.of(folder.resolve("ca.pem")),
                                RedfishLogin.BASIC)),
                        Optional.of(new Bmc.Redfish(
                                URI.create("http://127.0.0.1:8000"),
                                "adm",
                                new SecretSource.SecretVariable("BMC"),
                                Optional.empty(),
                                Optional.empty(),
                                RedfishLogin.BASIC)),
                        Optional.of(new Bmc.Ipmi(
                                "10.1.1.1",
                                "adm",
                                new SecretSource.SecretFile(folder.resolve("a")),
                                3,
                                IpmiPrivilege.OPERATOR,
                                Optional.of(new JumpHost("ops", "mgmt", 22)))),
                        Optional.of(new Bmc.Ipmi(
                                "10.1.1.2",
                                "adm",
                                new SecretSource.SecretFile(home.resolve("d.pw")),
                                17,
                                IpmiPrivilege.ADMINISTRATOR,
                                Optional.empty())),
                        Optional.of(new Bmc.WakeOnLan("52:54:00:12:34:5a", "255.255.255.255", 9)),
                        Optional.of(new Bmc.PowerButton()),
                        Optional.of(new Bmc.PowerButton()),
                        Optional.empty(),
                        Optional.of(controller("https://bmc-i", RedfishLogin.SESSION)),
                        Optional.of(controller("https://bmc-j", RedfishLogin.BASIC)),
                        Optional.of(new Bmc.WakeOnLan("52:54:00:12:34:5b", "10.0.0.255", 7)));
    }

    private static Bmc controller(String url, RedfishLogin login) {
        return new Bmc.Redfish(
                URI.create(url),
                "adm",
                new SecretSource.SecretVariable("BMC"),
                Optional.empty(),
                Optional.empty(),
                login);
    }

    @Test
    void knowsTheAbilitiesOfEachPowerControl() {
        List<Node> nodes = readNodes("""
                - { name: a, address: a, power: { redfish: { url: "https://bmc-a", user: adm, password-env: BMC } } }
                - { name: b, address: b, power: { ipmi: { address: 10.1.1.1, user: adm, password-env: BMC } } }
                - { name: c, address: c, power: { wake-on-lan: { mac: "52:54:00:12:34:5a" } } }
                - { name: d, address: d, power: by-hand }
                - { name: e, address: e }
                """);

        assertThat(nodes).extracting(Node::canBeSwitchedOn).containsExactly(true, true, true, false, false);
        assertThat(nodes).extracting(Node::canBeCutOff).containsExactly(true, true, false, false, false);
        assertThat(nodes).extracting(Node::canShowItsPower).containsExactly(true, true, false, false, false);
        assertThat(nodes).extracting(Node::bmcAddress).containsExactly("https://bmc-a", "10.1.1.1", "", "", "");
    }

    @Test
    void readsMergedMapsAsIfTheyWereWritten() {
        List<Node> nodes = readNodes("""
                - &first { name: a, address: a, user: ops, port: 2222 }
                - { <<: *first, name: b, address: b }
                """);

        assertThat(nodes).extracting(Node::port).containsOnly(2222);
        assertThat(nodes).extracting(it -> it.ssh().user()).containsOnly("ops");
    }

    @Test
    void readsAFileThatWindowsSavedAsUnicode() throws IOException {
        Path file = folder.resolve("unicode.yml");
        Files.write(file, ("\uFEFF" + ONE_NODE).getBytes(StandardCharsets.UTF_16LE));

        assertThat(InventoryFile.read(file, Stacks.KNOWN, home).clusters()).hasSize(1);
    }

    @Test
    void readsManyNodesThatTakeTheirSettingsFromTheFirst() {
        String nodes = IntStream.rangeClosed(1, 120)
                .mapToObj("    - { <<: *node, name: n%1$d, address: n%1$d.example }%n"::formatted)
                .collect(Collectors.joining());
        Inventory inventory = read("quiesce:\n  clusters:\n  - name: big\n    stack: archive\n    nodes:\n"
                + "    - &node { name: n0, address: n0.example, user: ops }\n" + nodes);

        assertThat(inventory.cluster("big").orElseThrow().nodes()).hasSize(121);
    }

    @Test
    void readsNamesThatYamlWouldTakeForNumbersOrTruth() {
        Inventory inventory = read(ONE_NODE.replace("ovs-lab", "no").replace("ovs-m1", "0123"));

        assertThat(inventory.cluster("no").orElseThrow().nodes())
                .extracting(Node::name)
                .containsExactly("0123");
    }

    @Test
    void readsAnyOtherWordAsAStackWhoseNodesHaveAnyRoles() {
        Inventory inventory = read("""
                quiesce:
                  clusters:
                    - name: site
                      stack: plain
                      nodes: [{ name: a, address: a }, { name: b, address: b, roles: [gateway] }]
                """);

        Cluster site = inventory.cluster("site").orElseThrow();
        assertThat(site.stack()).isEqualTo(Stack.called("plain"));
        assertThat(site.nodes())
                .extracting(Node::roles)
                .containsExactly(Set.of(new Role("member")), Set.of(new Role("gateway")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"all", "node"})
    void takesNoKeywordOfASelectorForARole(String word) {
        InventoryFault fault = onlyFault("""
                quiesce:
                  clusters:
                    - name: site
                      stack: plain
                      nodes: [{ name: a, address: a, roles: [%s] }]
                """.formatted(word));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[0].roles[0]");
        assertThat(fault.expected()).contains("not 'all' or 'node'");
    }

    @Test
    void readsTheSampleThatTeachesTheFormat() {
        Inventory inventory = InventoryFile.read(Path.of("inventory/sample.yml"), Stacks.KNOWN, home);

        List<Cluster> clusters = inventory.clusters();
        assertThat(clusters)
                .extracting(cluster -> cluster.stack().id())
                .containsExactly("hosts", "ceph", "open-vstorage", "vxvm");
        assertThat(clusters.get(0).nodes()).hasSize(2);
        assertThat(clusters.get(1).facts()).containsEntry("units", List.of("shop-web", "shop-worker"));
        assertThat(clusters.get(2).nodes(OpenVStorage.MASTER)).hasSize(3);
        assertThat(clusters.get(2).vpools()).hasSize(2);
        assertThat(clusters.get(3).nodes()).extracting(Node::roles).containsOnly(Set.of(Vxvm.MEMBER));
        assertThat(clusters.get(3).applications()).extracting(Application::name).containsExactly("reporting");
        Set<Class<?>> controls = clusters.get(2).nodes().stream()
                .flatMap(node -> node.power().stream())
                .map(Object::getClass)
                .collect(Collectors.toSet());
        assertThat(controls).isEqualTo(Set.of(Bmc.class.getPermittedSubclasses()));
    }

    /** A slip with an anchor makes a map merge itself. */
    @Test
    void aFactWithoutAValueIsToldWhatItLacks() {
        assertThat(onlyFault(ONE_NODE + "      facts:\n        pool:\n").expected())
                .isEqualTo("a value for 'pool'");
    }

    @Test
    void factsThatMergeThemselvesAreReadOnce() {
        Inventory inventory = read(ONE_NODE + "      facts: &a { <<: *a, pool: rbd }\n");

        assertThat(inventory.clusters().get(0).facts()).isEqualTo(Map.of("pool", List.of("rbd")));
    }

    private List<Node> readNodes(String list) {
        String cluster = """
                quiesce:
                  clusters:
                    - name: vx
                      stack: vxvm
                      nodes:
                """;
        return read(cluster + list.indent(8)).clusters().get(0).nodes();
    }
}
