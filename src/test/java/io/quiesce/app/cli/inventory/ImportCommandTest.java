package io.quiesce.app.cli.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quiesce.app.cli.Session;
import io.quiesce.core.basics.Json;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportCommandTest {

    private static final String LIST = "src/test/resources/ansible/list.json";

    private Path output;

    @BeforeEach
    void chooseOutput(@TempDir Path folder) {
        output = folder.resolve("inventory.yml");
    }

    @Test
    void carriesOverGroupsAddressesUsersKeysAndBastions() {
        Session session = imported(
                LIST,
                "--cluster=storage=ceph",
                "--cluster=web=hosts",
                "--role=mons=mon",
                "--role=osds=osd",
                "--fact=rack");

        assertThat(session.exitCode()).as(session.out()).isZero();
        assertThat(output).content().endsWith("""
                        quiesce:
                          clusters:
                            - name: storage
                              stack: ceph
                              ssh:
                                jump: "jump@bastion.example.org:2200"
                              nodes:
                                - { name: ceph-1, address: 10.0.0.1, roles: [mon], ssh: { user: ops, identity: ~/.ssh/ops, sudo: true }, facts: { rack: a } }
                                - { name: ceph-2, address: 10.0.0.2, roles: [mon, osd], ssh: { port: 2222, user: root, identity: ~/.ssh/ops, sudo: false } }
                                - { name: ceph-3, address: "fd00::3", roles: [osd], ssh: { user: ops, identity: ~/.ssh/ceph-3, sudo: true } }
                            - name: web
                              stack: hosts
                              ssh:
                                user: ops
                                identity: ~/.ssh/ops
                                sudo: true
                              nodes:
                                - { name: web-1, address: web-1.example.org }
                                - { name: web-2, address: web-2.example.org }
                        """);
    }

    @Test
    void suggestsARoleForTheHostsBesidePatroni() throws IOException {
        Path list = Files.writeString(output.resolveSibling("autobase.json"), """
                {"_meta": {"hostvars": {}}, "all": {"children": ["etcd_cluster", "postgres_cluster"]},
                 "etcd_cluster": {"hosts": ["pg-1", "etcd-1"]}, "postgres_cluster": {"children": ["master"]},
                 "master": {"hosts": ["pg-1"]}}""");

        Session session = imported(list.toString(), "--cluster=all=patroni");

        assertThat(session.out() + session.err()).containsPattern("etcd-only .*\\(etcd-1\\)");
    }

    @Test
    void namesWhatItLeavesOutAndCopiesNoSecret() throws IOException {
        Session session = imported(LIST, "--json", "--fact=ansible_password", "--fact=ansible_become_password");

        assertThat(session.exitCode()).isEqualTo(1);
        assertThat(omissions(session))
                .contains(
                        "MISSING_HOST [\"db-1\"] ansible_host is a template that only Ansible can fill in",
                        "MISSING_HOST [\"db-3\"] its ProxyCommand is not of the form 'ssh -W %h:%p HOST'",
                        "OTHER_HOST [\"windows-1\",\"localhost\"] ansible_connection is not SSH",
                        "SETTING [\"db-4\"] ansible_become is not sudo to root",
                        "SETTING [\"db-2\"] ansible_password is encrypted or may hold a secret",
                        "SETTING [\"ceph-1\",\"ceph-2\",\"ceph-3\"] the SSH option StrictHostKeyChecking",
                        "VARIABLE [\"ceph-1\"] rack");
        assertThat(session.out() + session.err() + Files.readString(output)).doesNotContain("hunter2", "ANSIBLE_VAULT");
        assertThat(cluster().nodeNames())
                .containsExactlyInAnyOrder("web-1", "web-2", "ceph-1", "ceph-2", "ceph-3", "db-2", "db-4");
        assertThat(omissions(imported(LIST, "--json", "--force")))
                .contains("SECRET [\"web-1\",\"web-2\"] ansible_become_password", "SECRET [\"db-2\"] ansible_password");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    -J j@b:2200                                      | jump: "j@b:2200"
                    -qJj@b,k@c -J other@d                            | jump: "j@b,k@c"
                    -o 'ProxyJump j@b'                               | jump: j@b
                    -oProxyCommand='ssh -q -W [%h]:%p j@b'           | jump: j@b
                    -o ProxyCommand="ssh j@b -p 2 -i /k -W %h:%p"    | jump: [{ address: b, user: j, port: 2, identity: /k }]
                    -o ProxyJump={{ gate }}                          | jump: j@gate
                    -F none                                          | config: none
                    -F /dev/null                                     | config: none
                    -l ops -p 2222                                   | port: 2222
                    -o UserKnownHostsFile=/k -o ConnectTimeout=5     | connect-timeout: 5s
                    -o UserKnownHostsFile=/dev/null                  | the SSH option UserKnownHostsFile (a)
                    """)
    void translatesArgumentsOfSsh(String arguments, String expected) {
        Session session = piped(Map.of("ansible_ssh_common_args", arguments, "gate", "j@gate"));

        assertThat(session.exitCode()).as(session.out()).isZero();
        assertThat(output).content().contains(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    ansible_host            | {{ ansible_host }}
                    ansible_host            | {{ db_password }}
                    ansible_host            | {{ undefined }}
                    ansible_host            | two words
                    ansible_port            | {% if x %}22{% endif %}
                    ansible_ssh_common_args | -o ProxyCommand='sshpass -p planted ssh -W %h:%p b'
                    ansible_ssh_common_args | -o ProxyCommand='ssh b nc %h %p'
                    ansible_ssh_common_args | -o HostName=elsewhere
                    ansible_ssh_executable  | /opt/tunnel-ssh
                    ansible_paramiko_proxy_command | ssh -W %h:%p b
                    ansible_connection      | local
                    ansible_ssh_common_args | -J 'open
                    ansible_ssh_common_args | -J
                    """)
    void leavesOutAHostWhoseRouteIsUncertain(String variable, String value) {
        Session session = piped(Map.of(variable, value, "db_password", "planted"));

        assertThat(session.exitCode()).isEqualTo(1);
        assertThat(session.err()).contains("Add by hand").doesNotContain("planted");
        assertThat(output).doesNotExist();
    }

    @Test
    void aHostKeepsTheSshConfigWithWhichAnsibleReachesIt() throws IOException {
        Path own = Files.writeString(output.resolveSibling("own"), "HostName right.example.org\n");
        Path other = Files.writeString(output.resolveSibling("other"), "HostName wrong.example.org\n");

        Session session = piped(Map.of("ansible_ssh_common_args", "-F " + own), "--ssh-config=" + other);

        assertThat(cluster().nodes().get(0).address()).isEqualTo("right.example.org");
        assertThat(session.out()).contains("Not imported: --ssh-config");
    }

    @Test
    void pointsToFactsAndRefusesOneThatNoHostHas() {
        Session typo = piped(Map.of("rack", "a"), "--fact=rakc");

        assertThat(typo.exitCode()).isEqualTo(2);
        assertThat(typo.err()).contains("Did you mean rack?");
        assertThat(piped(Map.of("rack", "a")).out()).contains("--fact");
    }

    @Test
    void copiesNoUrlWithAPassword() {
        Session session = piped(Map.of("db", "postgres://app:planted@db/app"), "--fact=db");

        assertThat(session.out()).contains("db is encrypted or may hold a secret");
        assertThat(output).content().doesNotContain("planted");
    }

    @Test
    void textStaysText() {
        String odd = "a\"\\\n  b: #'{ü}\u0085";

        piped(Map.of("rack", odd + "x", "odd\nquiesce: x", "1"), "--fact=rack");

        assertThat(cluster().nodes().get(0).facts()).containsExactly(Map.entry("rack", List.of(odd + "x")));
    }

    @Test
    void aRelativePathKeepsItsMeaning() {
        piped(Map.of("ansible_private_key_file", "keys/ops"));

        Node node = cluster().nodes().get(0);
        assertThat(node.ssh().options().keys().identities())
                .containsExactly(Path.of("keys/ops").toAbsolutePath());
    }

    @Test
    void readsAnExportThatPowerShellHasSaved() throws IOException {
        Path saved = Files.writeString(
                output.resolveSibling("list.json"), Files.readString(Path.of(LIST)), StandardCharsets.UTF_16);

        assertThat(imported(saved.toString(), "--cluster=web=hosts").exitCode()).isZero();
        assertThat(cluster().name()).isEqualTo("web");
    }

    @Test
    void replacesAFileOnlyWhenToldTo() throws IOException {
        Files.writeString(output, "mine");
        String[] args = {"inventory", "import", LIST, "--cluster=web=hosts", "--output=" + output};

        assertThat(Session.of(args).exitCode()).isEqualTo(1);
        assertThat(Session.typing("no\n", args).exitCode()).isEqualTo(1);
        assertThat(output).hasContent("mine");
        assertThat(Session.typing("yes\n", args).exitCode()).isZero();
        assertThat(cluster().name()).isEqualTo("web");
    }

    @Test
    void theUsualGroupsOfCephBecomeItsRolesAndAHostWithoutOneIsNamed() {
        Map<String, Object> groups = new HashMap<>(Map.of("_meta", Map.of("hostvars", Map.of())));
        Map.of("mons", "a", "osds", "b", "mgrs", "c", "mdss", "d", "rgws", "e", "nfss", "f", "rack1", "a")
                .forEach((group, host) -> groups.put(group, Map.of("hosts", List.of(host))));
        groups.put("all", Map.of("children", List.of("mons", "osds", "mgrs", "mdss", "rgws", "nfss", "rack1")));

        Session session = Session.of(
                Map.of(), Json.write(groups), false, arguments("--cluster=all=ceph", "--role=rgws=client", "--json"));

        assertThat(output)
                .content()
                .contains("roles: [mon, rack1]", "roles: [osd]", "roles: [mgr]", "roles: [mds]", "roles: [client]");
        assertThat(omissions(session))
                .filteredOn(omission -> omission.startsWith("IGNORED_HOST"))
                .singleElement()
                .asString()
                .contains("[\"f\"]", "nfss");
    }

    @Test
    void aHostGoesToOneClusterOnly() {
        Session session = imported(LIST, "--cluster=mons=ceph", "--cluster=osds=ceph");

        assertThat(session.exitCode()).isEqualTo(1);
        assertThat(session.out()).contains("it is in both mons and osds, and was assigned to the first (ceph-2)");
    }

    @Test
    void reportsWhatTheWrittenFileStillLacks() {
        Session session = imported(LIST, "--cluster=storage=open-vstorage", "--role=mons=master", "--json");

        assertThat(session.exitCode()).isEqualTo(1);
        assertThat(session.json().path("faults").findValuesAsText("path"))
                .containsExactly("quiesce.clusters[0].nodes[2].roles");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    [web]                                                             | not the JSON
                    {"all": {"hosts": ["a"]}}                                         | not the JSON
                    {"_meta": {"hostvars": {}}, "all": {"children": ["ungrouped"]}}   | has no host
                    {"_meta": {"hostvars": {}}, "all": {"hosts": ["a"], "vars": {}}}  | without --export
                    """)
    void refusesOtherInput(String input, String message) {
        Session session = Session.of(Map.of(), input, false, "inventory", "import", "--output=" + output);

        assertThat(session.exitCode()).isEqualTo(1);
        assertThat(session.err()).contains(message);
        assertThat(output).doesNotExist();
    }

    @Test
    void namesTheGroupsForAnUnknownOne() {
        Session session = imported(LIST, "--cluster=storge=ceph");

        assertThat(session.exitCode()).isEqualTo(2);
        assertThat(session.err()).contains("Did you mean storage?");
    }

    private Session imported(String... args) {
        return Session.of(arguments(args));
    }

    private Session piped(Map<String, String> variables, String... args) {
        String list = Json.write(
                Map.of("_meta", Map.of("hostvars", Map.of("a", variables)), "all", Map.of("hosts", List.of("a"))));
        return Session.of(Map.of(), list, false, arguments(args));
    }

    private String[] arguments(String... args) {
        return Stream.concat(Stream.of("inventory", "import", "--output=" + output), Stream.of(args))
                .toArray(String[]::new);
    }

    private Cluster cluster() {
        return InventoryCommand.require(output).clusters().get(0);
    }

    private static List<String> omissions(Session session) {
        List<String> omissions = new ArrayList<>();
        for (JsonNode one : session.json().path("omissions")) {
            omissions.add("%s %s %s"
                    .formatted(
                            one.path("kind").asText(),
                            one.path("hosts"),
                            one.path("what").asText()));
        }
        return omissions;
    }

    @ParameterizedTest
    @CsvSource({"ansible_ssh_args, 2201", "ansible_ssh_common_args, 2202"})
    void onlySshArgsComeBeforeTheVariables(String variable, String port) {
        piped(Map.of(
                "ansible_connection",
                "ansible.legacy.ssh",
                variable,
                "-o Port=2201 -l u2201",
                "ansible_port",
                "2202",
                "ansible_user",
                "u2202"));

        assertThat(output).content().contains("port: " + port, "user: u" + port);
    }

    @Test
    void namesUnusedRolesAndSumsUpUnusedVariables() {
        Map<String, String> variables =
                IntStream.range(10, 100).boxed().collect(Collectors.toMap(no -> "var" + no, no -> "x"));
        Map<String, Object> hosts = Map.of("hosts", List.of("a"));
        String list = Json.write(Map.of(
                "_meta", Map.of("hostvars", Map.of("a", variables)), "all", hosts, "mons", hosts, "nfss", hosts));

        Session session = Session.of(Map.of(), list, false, arguments("--cluster=all=ceph"));

        assertThat(session.out()).contains("No shipped runbook uses the role: nfss (a)", "85 more");
        assertThat(session.out().lines()).hasSizeLessThan(10);
    }

    @Test
    void tellsEmptyInputFromBrokenJson() {
        assertThat(Session.of(Map.of(), " ", false, arguments()).err()).contains("is empty");
        assertThat(Session.of(Map.of(), "{\n\"all\": ]", false, arguments()).err())
                .contains("line 2, column");
    }
}
