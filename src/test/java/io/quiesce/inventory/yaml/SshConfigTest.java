package io.quiesce.inventory.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshOptions;
import io.quiesce.inventory.SshOptions.AlgorithmKind;
import io.quiesce.remote.ssh.OpenSshTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The SSH settings of an inventory, with and without an ssh_config. */
class SshConfigTest extends InventoryFolder {

    private static final String TRICKY = """
            # before the first Host line
            ConnectTimeout=1m
            Host web1 web2
              HostName %h.Example.ORG   # a comment
              USER = "deploy"
              IdentityFile "/keys/with blank"
            Host web? !web2
              Port 2201
              User late
              IdentityFile /keys/web\\ two
              CertificateFile /keys/web-cert.pub
            Host db*
              Include FOLDER/conf.d/*.conf FOLDER/missing
              Port 2203
              IdentitiesOnly yes
            Host Upper
              Port 2204
            Host a,b
              Port 2205
            Host v6
              HostName FD00::1
              HostKeyAlias Six
            Match host *.example.org !originalhost web1
              HostKeyAlias by-match
              UserKnownHostsFile /known/%h_%p_%r_%n_%k /known/'second file'
              IdentityAgent /agents/%r
            Match user deploy,dba host db2
              Port 2206
              ProxyJump ops@gate:2022
            Match originalhost = web10
              Port 2207
            Match host=upper,a user= late,nobody
              Port 2208
            Match originalhost=inner
              Port 2209
            Match localuser nobody-at-all
              ProxyCommand false
            Host inner
              HostName %h.moved
            Match all
              User last
              IdentityFile /keys/all
              IdentityAgent /agents/all
              UserKnownHostsFile /known/all
              GlobalKnownHostsFile /known/global
            Host gate
              HostName 10.0.0.254
            """;

    @ParameterizedTest
    @ValueSource(strings = {"web1", "web2", "web3", "web10", "db1", "db2", "db3", "Upper", "upper", "a", "v6", "inner"})
    void resolvesAHostAsSshDoes(String alias) throws Exception {
        Files.createDirectories(folder.resolve("conf.d"));
        Files.writeString(folder.resolve("conf.d/20.conf"), "Host db1\n Port 1\n User second\nHost inner\n Port 2\n");
        Files.writeString(folder.resolve("conf.d/10.conf"), "User dba\r\nHost db1\r\n\tPort\t2202\r\nHost none\r\n");
        Files.writeString(folder.resolve("conf.d/.hidden.conf"), "Port 3\n");
        Node node = node(TRICKY.replace("FOLDER", folder.toString()), alias);
        SshOptions options = node.ssh().options();

        Map<String, String> ssh = new OpenSshTools(folder)
                .run("ssh", "-T", "-F", "config", "-G", alias)
                .lines()
                .map(line -> line.split(" ", 2))
                .collect(Collectors.toMap(
                        words -> words[0], words -> words[words.length - 1], (one, next) -> one + " " + next));

        assertThat(node.address()).isEqualToIgnoringCase(ssh.get("hostname"));
        assertThat(node.port()).hasToString(ssh.get("port"));
        assertThat(node.ssh().user()).isEqualTo(ssh.get("user"));
        assertThat(options.connectTimeout().toSeconds()).hasToString(ssh.get("connecttimeout"));
        assertThat(options.hostKeyAlias()).isEqualTo(Optional.ofNullable(ssh.get("hostkeyalias")));
        assertThat(joined(options.keys().identities())).isEqualTo(ssh.get("identityfile"));
        assertThat(joined(options.keys().certificates())).isEqualTo(ssh.getOrDefault("certificatefile", ""));
        assertThat(options.keys().identitiesOnly()).isEqualTo("yes".equals(ssh.get("identitiesonly")));
        assertThat(options.keys().agent()).contains(ssh.get("identityagent"));
        assertThat(joined(options.knownHosts()))
                .isEqualTo(ssh.get("userknownhostsfile") + " " + ssh.get("globalknownhostsfile"));
        assertThat(node.ssh().jump().isPresent()).isEqualTo(ssh.containsKey("proxyjump"));
    }

    @Test
    void everyKeywordThatSshPrintsIsFollowedOrIgnoredAtItsDefault() throws Exception {
        Files.writeString(folder.resolve("empty"), "");
        String defaults = new OpenSshTools(folder)
                .run("ssh", "-T", "-F", "empty", "-G", "n")
                .replaceAll("(?m)^(casignaturealgorithms|requiredrsasize) .*", "");

        assertThat(node(defaults, "n").port()).isEqualTo(22);
    }

    @Test
    void takesDebiansDefaultsAndWhatPeopleUsuallyAdd() throws IOException {
        Node node = node("""
                \uFEFFInclude ssh_config.d/*.conf
                Host github.com
                    ProxyCommand nc -x proxy %h %p
                    Nonsense yes
                Match host elsewhere exec "test -e /vpn"
                    User other
                Host *
                    SendEnv LANG LC_*
                    HashKnownHosts yes
                    GSSAPIAuthentication yes
                    KexAlgorithms -diffie-hellman-*
                    ControlMaster auto
                    ControlPath ~/.ssh/%C
                    ForwardAgent yes
                    StrictHostKeyChecking accept-new
                    ServerAliveInterval 30
                    AddKeysToAgent yes
                    IgnoreUnknown Odd*
                    OddKeyword yes
                    PreferredAuthentications publickey,password
                    ProxyCommand none
                    ProxyJump too-late
                """, "n");

        assertThat(node.ssh().user()).isEqualTo(System.getProperty("user.name"));
        assertThat(node.ssh().jump()).isEmpty();
        assertThat(node.ssh().options().keys().identities()).containsExactly(home.resolve(".ssh/id_ed25519"));
        assertThat(node.ssh().options().knownHosts())
                .startsWith(home.resolve(".ssh/known_hosts"))
                .contains(Path.of("/etc/ssh/ssh_known_hosts"));
        assertThat(node.ssh().options().algorithms())
                .isEqualTo(Map.of(AlgorithmKind.KEY_EXCHANGE, "-diffie-hellman-*"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    ProxyCommand sshpass -p secret ssh -W %h:%p gate | ProxyCommand
                    ProxyCommand ssh -F other.cfg -W %h:%p gate | ProxyCommand
                    BindAddress 10.0.0.9 | BindAddress
                    KexAlgorithms mlkem1024nistp384-sha384,sntrup761x25519-sha512 | KexAlgorithms
                    RevokedHostKeys /revoked | RevokedHostKeys
                    CanonicalizeHostname yes | CanonicalizeHostname
                    PubkeyAuthentication no | PubkeyAuthentication
                    PreferredAuthentications password | PreferredAuthentications
                    Hostnme x | Hostnme
                    Match exec "vpn --password secret" | Match exec
                    Match exec="vpn --password secret" | Match exec
                    Match final all | Match final
                    Match host elsewhere final | Match final
                    Port ssh | Port ssh
                    Port | Port
                    User "open | User
                    HostName -oProxyCommand=x | HostName -oProxyCommand=x
                    IdentitiesOnly maybe | IdentitiesOnly maybe
                    IdentityFile /keys/%C | IdentityFile /keys/%C
                    IdentityFile ${QUIESCE_NOT_SET}/key | IdentityFile ${QUIESCE_NOT_SET}/key
                    IdentityFile ~other/key | IdentityFile ~other/key
                    ConnectTimeout soon | ConnectTimeout soon
                    ProxyJump gate:0 | ProxyJump gate:0
                    ProxyJump gate | ProxyJump gate
                    Include ~/.ssh/%h | Include ~/.ssh/%h
                    """)
    void refusesByNameAndLineOnceForAllNodes(String line, String named) throws IOException {
        Files.writeString(folder.resolve("config"), "Host *\n" + line + "\n");

        InventoryFault fault =
                onlyFault(inventory("{ config: config }", "address: a") + "        - { name: m, address: b }\n");

        assertThat(fault.path()).isEqualTo("quiesce.ssh.config");
        assertThat(fault.value()).isEqualTo("'%s' in line 2 of %s".formatted(named, folder.resolve("config")));
    }

    @Test
    void limitsAFileTogetherWithItsIncludes() throws IOException {
        Path config = folder.resolve("config");
        Files.writeString(config, "Include %s\n".formatted(config) + "Compression yes\n".repeat(200_000));

        assertThat(onlyFault(inventory("{ config: config }", "address: a")).toString())
                .contains("together with all included files");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-q", "-F config", "-F ./config -q"})
    void takesAForwardBySshForAJump(String options) throws IOException {
        Files.writeString(folder.resolve("config"), "Host a\nProxyCommand ssh " + options + " -W %h:%p ann@gate\n");

        assertThat(chain(onlyNode("{ config: config }", "address: a")))
                .singleElement()
                .asString()
                .contains("ann", "gate");
    }

    @Test
    void refusesAFileThatIsMissingOrIncludesItself() throws IOException {
        String inventory = inventory("{ config: config }", "address: a");
        assertThat(onlyFault(inventory).value()).isEqualTo("'" + folder.resolve("config") + "'");

        Files.writeString(folder.resolve("config"), "Include %1$s %1$s%n".formatted(folder.resolve("config")));
        assertThat(onlyFault(inventory).expected()).contains("16 levels");
    }

    @Test
    void quotesNothingOfAPrivateKeyThatIsIncluded() throws Exception {
        Path key = new OpenSshTools(home.resolve(".ssh")).key("config-key");
        Files.writeString(folder.resolve("config"), "Include config*\n");
        Files.delete(OpenSshTools.publicHalf(key));

        assertThat(onlyFault(inventory("{ config: config }", "address: a")).value())
                .isEqualTo("'" + key + "'");
    }

    @Test
    void findsFilesFromTheHomeAndFromTheFolderOfTheConfiguration() throws IOException {
        Files.writeString(home.resolve(".ssh/more"), "IdentityFile ~/%n\nIdentityFile %d/%u%%\nIdentityFile keys/%h");

        assertThat(node("Include more\nHostName real", "n")
                        .ssh()
                        .options()
                        .keys()
                        .identities())
                .containsExactly(
                        home.resolve("n"),
                        home.resolve(System.getProperty("user.name") + "%"),
                        folder.resolve("keys/real"));
    }

    @Test
    void onlyTheFirstHostOfAChainFollowsItsOwnProxyJump() throws IOException {
        Node node = node("""
                Host n
                  ProxyJump one,ssh://bob@two:2022
                  HostKeyAlias the-node
                Host one two
                  HostName %h.example.org
                  IdentityFile /keys/%n
                  ProxyJump zero
                Host *
                  User ann
                """, "n");

        assertThat(chain(node))
                .extracting(JumpHost::user, JumpHost::host, JumpHost::port, SshConfigTest::identities)
                .containsExactly(
                        tuple("bob", "two.example.org", 2022, List.of(Path.of("/keys/two"))),
                        tuple("ann", "one.example.org", 22, List.of(Path.of("/keys/one"))),
                        tuple("ann", "zero", 22, List.of(home.resolve(".ssh/id_ed25519"))));
        assertThat(chain(node))
                .allMatch(jump -> jump.options().orElseThrow().hostKeyAlias().isEmpty());
    }

    @Test
    void theInventoryWinsForTheNodeAndTheFileForItsJumpHost() throws IOException {
        Files.writeString(
                folder.resolve("config"),
                "Host n\n ProxyCommand false\nHost *\n User ann\n Port 1\n IdentityFile /keys/%n\n ConnectTimeout 3");

        Node node = onlyNode(
                "{ config: config, user: bob, identity: own, jump: gate, connect-timeout: 7s }", "address: 'n:2'");

        assertThat(node.ssh().user()).isEqualTo("bob");
        assertThat(node.port()).isEqualTo(2);
        assertThat(node.ssh().options().connectTimeout()).isEqualTo(Duration.ofSeconds(7));
        assertThat(node.ssh().options().keys().identities()).containsExactly(folder.resolve("own"), Path.of("/keys/n"));
        assertThat(chain(node))
                .extracting(JumpHost::user, JumpHost::port, SshConfigTest::identities)
                .containsExactly(tuple("ann", 1, List.of(Path.of("/keys/gate"))));
    }

    @Test
    void twoAliasesOfOneMachineAreOneAddress() throws IOException {
        String inventory = inventory("{ config: config }", "address: a") + "        - { name: m, address: b }\n";
        Files.writeString(folder.resolve("config"), "Host a b\n HostName 10.0.0.1\n ProxyJump gate-%n\n");
        assertThat(onlyFault(inventory).value()).isEqualTo("10.0.0.1 port 22");

        Files.writeString(
                folder.resolve("config"),
                "Host a b\n HostName 10.0.0.1\n ProxyJump gate-%n\nHost a\n HostKeyAlias a\nHost b\n HostKeyAlias b");
        assertThat(read(inventory).clusters().get(0).nodes()).hasSize(2);
    }

    @Test
    void looksUpTheHostThatRunsIpmitool() throws IOException {
        Files.writeString(folder.resolve("config"), "Host mgmt\n HostName 10.9.0.1\n Port 2022\n IdentityFile /keys/m");

        Node node = onlyNode(
                "{ config: config }",
                "address: n, power: { ipmi: { address: bmc, user: u, password-file: a.pw, through: ops@mgmt } }");

        assertThat(((Bmc.Ipmi) node.power().orElseThrow()).through().stream())
                .extracting(JumpHost::user, JumpHost::host, JumpHost::port, SshConfigTest::identities)
                .containsExactly(tuple("ops", "10.9.0.1", 2022, List.of(Path.of("/keys/m"))));
    }

    @Test
    void jumpHostsHaveKeysOfTheirOwnWithoutAConfiguration() {
        Node node = onlyNode(
                "{ identity: [k1, k2], passphrase-env: OPEN, agent: true, jump: [{ address: 'gate:2022', user: ann,"
                        + " identity: g, agent: false }, 'bob@two, carl@three'] }",
                "address: n");
        List<Path> keys = List.of(folder.resolve("k1"), folder.resolve("k2"));

        assertThat(node.ssh().options().keys())
                .isEqualTo(new SshOptions.LoginKeys(
                        keys,
                        List.of(),
                        Optional.of(new SecretSource.SecretVariable("OPEN")),
                        Optional.of("$SSH_AUTH_SOCK"),
                        false));
        assertThat(chain(node))
                .extracting(JumpHost::user, JumpHost::port, SshConfigTest::identities)
                .containsExactly(
                        tuple("carl", 22, keys),
                        tuple("bob", 22, keys),
                        tuple("ann", 2022, List.of(folder.resolve("g"))));
        assertThat(chain(node).get(2).options().orElseThrow().keys().agent()).isEmpty();
    }

    @Test
    void refusesMoreThanEightJumpHosts() {
        String nine = "u@gate,".repeat(8) + "u@gate";

        assertThat(onlyFault(inventory("{ jump: '" + nine + "' }", "address: n"))
                        .value())
                .isEqualTo("9 jump hosts");
    }

    @Test
    void missingKeysAreNoFaultAndTheUsersConfigurationIsNotReadUnasked() throws IOException {
        Files.delete(home.resolve(".ssh/id_ed25519"));
        Files.delete(home.resolve(".ssh/known_hosts"));
        Files.writeString(home.resolve(".ssh/config"), "User other\n");

        Node node = onlyNode("{}", "address: N");

        assertThat(node.address()).isEqualTo("N");
        assertThat(node.ssh().user()).isEqualTo("root");
        assertThat(node.ssh().options())
                .isEqualTo(new SshOptions(
                        home.resolve(".ssh/id_ed25519"), home.resolve(".ssh/known_hosts"), Duration.ofSeconds(10)));
    }

    private Node node(String config, String alias) throws IOException {
        Files.writeString(folder.resolve("config"), config);
        return onlyNode("{ config: config }", "address: " + alias);
    }

    private Node onlyNode(String ssh, String node) {
        return read(inventory(ssh, node)).clusters().get(0).nodes().get(0);
    }

    private static String inventory(String ssh, String node) {
        return """
                quiesce:
                  ssh: %s
                  clusters:
                    - name: c
                      stack: hosts
                      nodes:
                        - { name: n, %s }
                """.formatted(ssh, node);
    }

    private static List<JumpHost> chain(Node node) {
        return node.ssh().jump().orElseThrow().chain().toList();
    }

    private static List<Path> identities(JumpHost jump) {
        return jump.options().orElseThrow().keys().identities();
    }

    private static String joined(List<Path> paths) {
        return paths.stream().map(Path::toString).collect(Collectors.joining(" "));
    }
}
