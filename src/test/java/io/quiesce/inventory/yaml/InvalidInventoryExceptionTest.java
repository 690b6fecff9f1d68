package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quiesce.inventory.Names;
import io.quiesce.support.Stacks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class InvalidInventoryExceptionTest extends InventoryFolder {

    @Test
    void refusesAFileWithManyFaultsNamingThemAllInOrder() {
        InvalidInventoryException faults = refused("""
                quiesce:
                  ssh: { usr: root, identity: [] }
                  clusters:
                    - name: ovs-lab
                      stack: open-vstorge
                      nodes:
                        - { name: a, address: 10.0.0.1, port: 70000, roles: [master] }
                        - { name: a, address: 10.0.0.2, roles: [mastr] }
                        - { name: b, address: 10.0.0.1, roles: [extra] }
                        - { name: c, address: 10.0.0.2, roles: [extra] }
                    - name: ovs-lab
                      stack: vxvm
                      nodes: []
                """);

        assertThat(faults.faults())
                .extracting(fault -> fault.line().orElse(0) + " " + fault.path())
                .containsExactly(
                        "2 quiesce.ssh.usr",
                        "2 quiesce.ssh.identity",
                        "5 quiesce.clusters[0].stack",
                        "7 quiesce.clusters[0].nodes[0].port",
                        "8 quiesce.clusters[0].nodes[1].name",
                        "8 quiesce.clusters[0].nodes[1].roles[0]",
                        "10 quiesce.clusters[0].nodes[3].address",
                        "11 quiesce.clusters[1].name",
                        "13 quiesce.clusters[1].nodes");
        assertThat(faults)
                .hasMessageStartingWith("The inventory " + folder.resolve("inventory.yml") + " has 9 errors:\n")
                .hasMessageContaining("  line 2, column 10, quiesce.ssh.usr: unknown key 'usr'; expected user")
                .hasMessageContaining(
                        "  line 7, column 47, quiesce.clusters[0].nodes[0].port: '70000'; expected a whole number"
                                + " from 1 to 65535\n");
    }

    @ParameterizedTest
    @CsvSource({
        "usr, user",
        "identiy, identity",
        "known_hosts, known-hosts",
        "knownHosts, known-hosts",
        "connecttimeout, connect-timeout",
        "Sudo, sudo"
    })
    void refusesAMisspeltKeyAndSuggestsTheRightOne(String slip, String meant) {
        InventoryFault fault = faultOfSshWith(slip + ": x");

        assertThat(fault.path()).isEqualTo("quiesce.ssh." + slip);
        assertThat(fault.value()).isEqualTo("unknown key '" + slip + "'");
        assertThat(fault.expected()).isEqualTo(meant + " (did you mean that?)");
    }

    @Test
    void refusesAnUnknownKeyAndListsTheKnownOnes() {
        InventoryFault fault = onlyFault(ONE_NODE.replace("address:", "colour: blue, address:"));

        assertThat(fault.expected()).startsWith("one of name, address, roles, power, ssh");
    }

    @Test
    void refusesAKeyBesideTheTopKey() {
        assertThat(onlyFault("spring: {}\n" + ONE_NODE).path()).isEqualTo("spring");
    }

    @Test
    void refusesAKeyThatIsWrittenTwice() {
        assertThat(onlyFault(ONE_NODE.replace("address:", "name: b, address:")).value())
                .isEqualTo("key 'name' for the second time");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "address", "roles"})
    void refusesANodeThatLacksAKey(String key) {
        InventoryFault fault = onlyFault(ONE_NODE.replaceFirst("(\\{.*)" + key + ": [^,}]+,?", "$1"));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[0]." + key);
        assertThat(fault.value()).isEqualTo("missing");
        assertThat(fault.line()).hasValue(6);
    }

    @ParameterizedTest
    @ValueSource(strings = {"name", "stack"})
    void refusesAClusterThatLacksAKey(String key) {
        InventoryFault fault = onlyFault(ONE_NODE.replaceFirst(key + ": .*", key + ":"));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0]." + key);
        assertThat(fault.value()).isEqualTo("nothing");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-x", ".hidden", "a b", "ä", "a/b", "\"\"", "[a]", "{a: b}"})
    void refusesANameOutsideTheGrammar(String name) {
        InventoryFault fault = onlyFault(ONE_NODE.replace("name: ovs-m1", "name: " + name));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[0].name");
        assertThat(fault.expected()).isEqualTo(Names.EXPECTED);
    }

    @Test
    void refusesANameOf65Letters() {
        assertThat(read(ONE_NODE.replace("ovs-m1", "n".repeat(64))).clusters()).hasSize(1);
        assertThat(onlyFault(ONE_NODE.replace("ovs-m1", "n".repeat(65))).path()).endsWith("nodes[0].name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "65536", "-1", "22.5", "ssh", "[22]", "99999999999"})
    void refusesAPortOutOfRange(String port) {
        InventoryFault fault = faultOfNodeWith("port: " + port);

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[0].port");
        assertThat(fault.expected()).isEqualTo("a whole number from 1 to 65535");
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "0s", "-5s", "PT0S", "10 days", "P2D", "ten", "[10s]"})
    void refusesATimeoutThatIsNoDuration(String timeout) {
        InventoryFault fault = faultOfSshWith("connect-timeout: " + timeout);

        assertThat(fault.path()).isEqualTo("quiesce.ssh.connect-timeout");
        assertThat(fault.expected()).isEqualTo(Grammar.DURATION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"bastion", "ops@", "@bastion", "ops@bastion:0", "ops@bastion:ssh", "ops@-oProxyCommand=x"})
    void refusesAnInvalidJumpHost(String jump) {
        assertThat(faultOfSshWith("jump: \"" + jump + "\"").path()).isEqualTo("quiesce.ssh.jump");
    }

    /** YAML reads 12:30 as the number 750. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "-oProxyCommand=x",
                "a b",
                "\"a;b\"",
                "http://x",
                "12:30",
                "node1:0",
                "node1:65536",
                "node1:ssh",
                "127.0.0.256",
                "\"[10.0.0.11]:22\""
            })
    void refusesAnInvalidAddress(String address) {
        InventoryFault fault = onlyFault(ONE_NODE.replace("10.0.0.11", address));

        assertThat(fault.expected()).isEqualTo(Grammar.PLACE);
        assertThat(fault.value()).isEqualTo("'" + address.replace("\"", "") + "'");
        assertThat(fault.column()).hasValue(36);
    }

    @Test
    void refusesAPortInTwoPlaces() {
        InventoryFault fault = onlyFault(ONE_NODE.replace("10.0.0.11,", "\"10.0.0.11:22\", port: 2222,"));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[0].port");
    }

    @Test
    void refusesOneControllerForTwoNodes() {
        String power = "power: { redfish: { url: 'https://%s', user: adm, password-file: a } }";
        InventoryFault fault = onlyFault(ONE_NODE.replace("roles:", power.formatted("bmc") + ", roles:")
                + "        - { name: e1, address: 10.0.0.21, roles: [extra], " + power.formatted("BMC/") + " }\n");

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[1].power");
        assertThat(fault.expected()).contains("also at quiesce.clusters[0].nodes[0]");
    }

    @Test
    void refusesACertificateThatIsNotThereButNotAPasswordFile() {
        InventoryFault fault = faultOfNodeWith(
                "power: { redfish: { url: 'https://bmc', user: adm, password-file: absent, certificate: none } }");

        assertThat(fault.value()).isEqualTo("'" + folder.resolve("none") + "'");
        assertThat(fault.line()).hasValue(6);
        assertThat(fault.column()).isPresent();
    }

    @Test
    void refusesAnInvalidBoolean() {
        assertThat(faultOfNodeWith("sudo: maybe").expected()).isEqualTo("true or false");
    }

    @Test
    void refusesAnUnknownStackSayingWhatWasMeant() {
        InventoryFault fault = faultOfStack("openvstorage");

        assertThat(fault.value()).isEqualTo("'openvstorage'");
        assertThat(fault.expected())
                .isEqualTo("open-vstorage, vxvm or another stack, a word of lower-case letters, digits and hyphens"
                        + " (did you mean open-vstorage?)");
    }

    @ParameterizedTest
    @CsvSource({"openvstorage, open-vstorage", "open-vstorge, open-vstorage", "vx-vm, vxvm"})
    void refusesAKnownStackMisspelt(String word, String meant) {
        assertThat(faultOfStack(word).expected()).endsWith("(did you mean " + meant + "?)");
    }

    @Test
    void refusesAStackWhoseRunbooksCouldBeOfAnother() {
        InventoryFault fault = onlyFault("""
                quiesce:
                  clusters:
                    - { name: a, stack: site, nodes: [{ name: a, address: a }] }
                    - { name: b, stack: site-two, nodes: [{ name: b, address: b }] }
                """);

        assertThat(fault.path()).isEqualTo("quiesce.clusters[1].stack");
        assertThat(fault.expected())
                .isEqualTo("a word that can be told apart from the stack site: the ids of runbooks begin with the"
                        + " word and a hyphen");
    }

    @Test
    void refusesAStackThatIsNoWord() {
        assertThat(faultOfStack("Two Words").value()).isEqualTo("'Two Words'");
    }

    @Test
    void refusesARoleOfTheOtherStack() {
        InventoryFault fault = onlyFault(ONE_NODE.replace("[master]", "[master, member]"));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes[0].roles[1]");
        assertThat(fault.expected()).isEqualTo("one of master, extra, backend");
    }

    @Test
    void refusesAnEmptyListOfRoles() {
        assertThat(onlyFault(ONE_NODE.replace("[master]", "[]")).value()).isEqualTo("an empty list");
    }

    @Test
    void refusesAnOpenVStorageClusterWithoutMaster() {
        InventoryFault fault = onlyFault(ONE_NODE.replace("[master]", "[extra]"));

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].nodes");
        assertThat(fault.value()).isEqualTo("no node with the role master");
    }

    @Test
    void refusesOneEndpointInTwoClusters() {
        InventoryFault fault = onlyFault(ONE_NODE + """
                    - name: vx
                      stack: vxvm
                      nodes: [{ name: ovs-m1, address: 10.0.0.11, port: 22 }]
                """);

        assertThat(fault.path()).isEqualTo("quiesce.clusters[1].nodes[0].address");
        assertThat(fault.value()).isEqualTo("10.0.0.11 port 22");
        assertThat(fault.expected()).contains("also at quiesce.clusters[0].nodes[0]");
    }

    @Test
    void refusesAVPoolWithARelativeMountAndATakenName() {
        InvalidInventoryException faults = refused(ONE_NODE + """
                      vpools:
                        - { name: vpool1, mount: mnt/vpool1, config: /x }
                        - { name: vpool1, mount: /mnt/vpool2, config: x }
                """);

        assertThat(faults.faults())
                .extracting(InventoryFault::path)
                .containsExactlyInAnyOrder(
                        "quiesce.clusters[0].vpools[0].mount",
                        "quiesce.clusters[0].vpools[1].name",
                        "quiesce.clusters[0].vpools[1].config");
    }

    @Test
    void refusesVpoolsOfAVxvmCluster() {
        InventoryFault fault = onlyFault("""
                quiesce:
                  clusters:
                    - { name: vx, stack: vxvm, nodes: [{ name: a, address: a }], vpools: [] }
                """);

        assertThat(fault.path()).isEqualTo("quiesce.clusters[0].vpools");
    }

    @Test
    void refusesFactsWithoutAValueOrWithANameThatARunHasItself() {
        InvalidInventoryException faults =
                refused(ONE_NODE + "      facts: { pools: [], client: , node: x, 'a b': x, ok: [x, { y: z }] }\n");

        assertThat(faults.faults())
                .extracting(fault -> fault.path().replace("quiesce.clusters[0].facts.", "") + ": " + fault.value())
                .containsExactlyInAnyOrder(
                        "pools: an empty list",
                        "client: nothing",
                        "node: the name 'node'",
                        "a b: the name 'a b'",
                        "ok[1]: a map");
    }

    @Test
    void refusesFactsThatAreNoMap() {
        assertThat(onlyFault(ONE_NODE + "      facts: [pools]\n").expected())
                .isEqualTo("a map of names and values, such as pools: [images, backups]");
    }

    @Test
    void refusesAnApplicationThatCannotBeSeenHaltedOrStarted() {
        InvalidInventoryException faults = refusedApplications("""
                - { name: a, running: "", halt: " ", start: [x] }
                - { name: b, running: x, start: "two\\nlines" }
                """);

        assertThat(faults.faults())
                .extracting(
                        fault -> fault.path().replace("quiesce.clusters[0].applications", "") + ": " + fault.value())
                .containsExactlyInAnyOrder(
                        "[0].running: nothing",
                        "[0].halt: nothing",
                        "[0].start: a list",
                        "[1].halt: missing",
                        "[1].start: 'two?lines'");
        assertThat(faults.faults()).extracting(InventoryFault::expected).containsOnly("a single-line shell command");
    }

    @Test
    void refusesAnApplicationWithATakenNameOrASlipOfTheHand() {
        InvalidInventoryException faults = refusedApplications("""
                - { name: a, running: x, halt: x, start: x }
                - { name: a, running: x, halt: x, start: x, stat: x }
                """);

        assertThat(faults)
                .hasMessageContaining(
                        "a unique name for this application (also at" + " quiesce.clusters[0].applications[0])")
                .hasMessageContaining("unknown key 'stat'; expected start (did you mean that?)");
    }

    @Test
    void refusesApplicationsThatAreNoList() {
        assertThat(refusedApplications("{ name: a }\n").faults())
                .extracting(InventoryFault::expected)
                .containsExactly("a list of applications");
    }

    private InvalidInventoryException refusedApplications(String list) {
        return refused("""
                quiesce:
                  clusters:
                    - name: vx
                      stack: vxvm
                      nodes: [{ name: a, address: a }]
                      applications:
                """ + list.indent(8));
    }

    @Test
    void refusesASettingThatIsWrittenDirectlyAndUnderSsh() {
        assertThat(faultOfNodeWith("port: 22, ssh: { port: 23 }").path())
                .isEqualTo("quiesce.clusters[0].nodes[0].port");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "by-foot",
                "{}",
                "[by-hand]",
                "{ by-hand: , wake-on-lan: { mac: '52:54:00:12:34:56' } }",
                "{ wake-on-lan: }",
                "{ wake-on-lan: { mac: 52:54:00:12:34 } }",
                "{ by-hand: { who: me } }",
                "{ ipmi: { address: bmc, user: adm } }",
                "{ ipmi: { address: bmc, user: adm, password-file: a, password-env: B } }",
                "{ ipmi: { address: bmc, user: adm, password-file: a, cipher-suite: 18 } }",
                "{ ipmi: { address: bmc, user: adm, password-file: a, privilege: root } }",
                "{ redfish: { url: 'http://bmc', user: adm, password-file: a } }",
                "{ redfish: { url: 'http://127.example.com', user: adm, password-file: a } }",
                "{ redfish: { url: 'bmc', user: adm, password-file: a } }",
                "{ redfish: { url: 'https://bmc', user: adm, password-env: 'A B' } }",
                "{ redfish: { url: 'https://bmc', user: adm, password-env: B, auth: token } }",
                "{ redfish: { url: 'https://bmc', user: adm, password-env: B, auth: [basic] } }",
                "{ wake-on-lan: { mac: '52:54:00:12:34:56', broadcast: everybody } }",
                "{ wake-on-lan: { mac: '52:54:00:12:34:56', broadcast: 10.0.0.256 } }",
                "{ wake-on-lan: { mac: '52:54:00:12:34:56', broadcast: 10.0.0 } }",
                "{ wake-on-lan: { mac: '52:54:00:12:34:56', port: 0 } }",
            })
    void refusesAnInvalidPowerControl(String power) {
        assertThat(faultOfNodeWith("power: " + power).path()).startsWith("quiesce.clusters[0].nodes[0].power");
    }

    @Test
    void refusesAPasswordWithoutRepeatingIt() {
        InvalidInventoryException faults = refused(ONE_NODE.replace(
                "roles:",
                "power: { redfish: { url: 'https://adm:hunter2@bmc', user: adm, password: hunter3 } }, roles:"));

        assertThat(faults).hasMessageNotContaining("hunter").hasMessageContaining("password-file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# only a comment", "---"})
    void refusesAnEmptyFile(String text) {
        assertThat(onlyFault(text))
                .extracting(InventoryFault::path, InventoryFault::value)
                .containsExactly("the file", "an empty file");
    }

    @Test
    void refusesAFileThatIsNoMap() {
        assertThat(onlyFault("- a\n- b\n").value()).isEqualTo("a list");
    }

    @Test
    void refusesAFileWithoutClusters() {
        assertThat(onlyFault("quiesce: { ssh: {} }").path()).isEqualTo("quiesce.clusters");
        assertThat(onlyFault("quiesce: { clusters: [] }").value()).isEqualTo("an empty list");
        assertThat(onlyFault("quiesce:\n").path()).isEqualTo("quiesce");
    }

    @Test
    void refusesAClusterThatIsNoMapOnce() {
        assertThat(onlyFault("quiesce: { clusters: [5] }").path()).isEqualTo("quiesce.clusters[0]");
    }

    @Test
    void refusesAFileThatIsNoYamlWithThePosition() {
        InventoryFault fault = onlyFault("quiesce:\n  clusters:\n    - name: [a\n");

        assertThat(fault.line()).isEqualTo(OptionalInt.of(4));
        assertThat(fault.value()).startsWith("invalid YAML at column 1: ");
    }

    @Test
    void refusesABlankThatLooksLikeAnother() {
        InventoryFault fault = onlyFault("quiesce:\n  clusters:\u00A0\n    - name: a\n");

        assertThat(fault.line()).isEqualTo(OptionalInt.of(2));
        assertThat(fault.value()).isEqualTo("the whitespace character U+00A0 at column 12");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: &a [*a]", "quiesce: &q { <<: *q }", "quiesce: !!java.net.URL ['http://127.0.0.1/']"})
    void refusesTrickeryWithoutHarm(String text) {
        assertThat(refused(text).faults()).isNotEmpty();
    }

    @Test
    void refusesAFileThatIsNotThere() {
        InvalidInventoryException faults = catchThrowableOfType(
                InvalidInventoryException.class,
                () -> InventoryFile.read(folder.resolve("none.yml"), Stacks.KNOWN, home));

        assertThat(faults.faults()).extracting(InventoryFault::value).containsExactly("no such file");
    }

    @Test
    void refusesAFileThatIsNoText() throws IOException {
        Path file = folder.resolve("inventory.yml");
        Files.write(file, new byte[] {(byte) 0x89, 80, 78, 71});

        InvalidInventoryException faults = catchThrowableOfType(
                InvalidInventoryException.class, () -> InventoryFile.read(file, Stacks.KNOWN, home));

        assertThat(faults.faults())
                .extracting(InventoryFault::value)
                .singleElement()
                .asString()
                .startsWith("not UTF-8");
    }

    @Test
    void refusesControlCharactersWithoutPrintingThem() {
        assertThat(refused(ONE_NODE.replace("10.0.0.11", "\"\\e[2J\\n x\""))).hasMessageContaining("'?[2J? x'");
    }

    private InventoryFault faultOfNodeWith(String settings) {
        return onlyFault(ONE_NODE.replace("roles:", settings + ", roles:"));
    }

    private InventoryFault faultOfSshWith(String settings) {
        return onlyFault(ONE_NODE.replace("quiesce:\n", "quiesce:\n  ssh: { " + settings + " }\n"));
    }

    private InventoryFault faultOfStack(String stack) {
        return onlyFault(ONE_NODE.replace("open-vstorage", stack));
    }
}
