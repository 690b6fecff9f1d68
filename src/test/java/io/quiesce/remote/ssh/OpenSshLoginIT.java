package io.quiesce.remote.ssh;

import static io.quiesce.remote.ssh.OpenSshTools.publicHalf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.yaml.InventoryFolder;
import io.quiesce.support.Part;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * From an inventory and an ssh_config to a command on OpenSSH's own server, with its own ssh-keygen and ssh-agent. The
 * one server is also the jump hosts, under other accounts and names.
 */
@Tag(Part.SSH)
class OpenSshLoginIT extends InventoryFolder {

    private static final Target NODE = new Target("c", "n");
    private static final Exited LOGGED_IN = new Exited(0, Output.of("dash\n"), Output.EMPTY);
    private static final List<String> TYPES = List.of("ed25519", "ecdsa", "rsa");
    private static final String PASSPHRASE = "login sesame";

    @TempDir
    private static Path shared;

    private static OpenSshServer server;
    private static Path more;
    private static Path userAuthority;
    private static Path hostAuthority;

    @TempDir
    private Path keys;

    private OpenSshTools tools;
    private Path knownHosts;
    private int logBefore;

    @BeforeAll
    static void start() throws Exception {
        assumeThat(OpenSshServer.missing()).as("what is missing").isEmpty();
        more = Files.createDirectory(shared.resolve("more"));
        OpenSshTools setup = new OpenSshTools(more);
        userAuthority = setup.key("users");
        hostAuthority = setup.key("hosts");
        StringBuilder config = new StringBuilder("TrustedUserCAKeys /etc/ssh/more/users.pub\n");
        for (String type : TYPES) {
            setup.certify(key(setup, type, type), hostAuthority, "-h", "-n", "certified,127.0.0.1");
            config.append("HostKey /etc/ssh/more/%1$s%nHostCertificate /etc/ssh/more/%1$s-cert.pub%n".formatted(type));
        }
        config.append("Match User csh\n AuthenticationMethods password\n");
        config.append("Match User bash\n PubkeyAcceptedAlgorithms ssh-rsa\n");
        Files.writeString(more.resolve("sshd_config"), config);
        server = new OpenSshServer(Files.createDirectory(shared.resolve("server")), more);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            server.close();
        }
    }

    @BeforeEach
    void trustTheServer() throws IOException {
        tools = new OpenSshTools(keys);
        knownHosts = keys.resolve("known_hosts");
        know("*", more.resolve("ed25519"));
        server.authorize("dash");
        logBefore = server.log().length();
    }

    @AfterEach
    void endAgents() {
        tools.close();
    }

    @ParameterizedTest
    @CsvSource({"ed25519, RFC4716", "ecdsa, RFC4716", "rsa, RFC4716", "rsa, PEM", "ecdsa, PEM", "rsa, PKCS8"})
    void aKeyWithAPassphraseLogsIn(String type, String format) throws Exception {
        Path key = tools.key("key", "-t", type, "-b", bits(type), "-m", format, "-N", PASSPHRASE);
        server.authorize("dash", publicHalf(key));
        Path store = Files.writeString(keys.resolve("store"), PASSPHRASE + "\n");

        assertRefused(run("IdentityFile key"), Reason.LOGIN_REFUSED, "no usable key", key + " is encrypted");
        assertThat(run(inventory("IdentityFile key", "passphrase-command: cat " + store)))
                .isEqualTo(LOGGED_IN);
    }

    @Test
    void laterIdentitiesFollowThoseThatFail() throws Exception {
        Path wrong = key(tools, "wrong", "rsa");
        Path right = tools.key("right");
        String config = "IdentityFile missing\nIdentityFile wrong\nIdentityFile right";

        assertRefused(
                run(config),
                Reason.LOGIN_REFUSED,
                "refused the login of 'dash'",
                "missing is unreadable: no such file",
                wrong + " was refused",
                right + " was refused");
        server.authorize("dash", publicHalf(right));
        assertThat(run(config)).isEqualTo(LOGGED_IN);
    }

    @Test
    void anRsaKeyFallsBackToTheSignatureOfOldServers() throws Exception {
        server.authorize("bash", publicHalf(key(tools, "key", "rsa")));

        assertThat(run("User bash\nIdentityFile key")).isInstanceOf(Exited.class);
        assertRefused(
                run("User bash\nIdentityFile key\nPubkeyAcceptedAlgorithms -ssh-rsa"), Reason.LOGIN_REFUSED, "refused");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ecdsa", "rsa"})
    void aCertificateLogsInFromBesideItsKeyFromElsewhereAndFromTheAgent(String type) throws Exception {
        Path key = key(tools, "key", type);
        Path certificate = tools.certify(key, userAuthority, "-n", "dash");
        Path agent = tools.agent(key);
        assertThat(run("IdentityFile key")).isEqualTo(LOGGED_IN);

        Files.move(certificate, keys.resolve("elsewhere"));
        assertRefused(run("IdentityFile key"), Reason.LOGIN_REFUSED, key + " was refused");
        assertThat(run("IdentityFile key\nCertificateFile elsewhere")).isEqualTo(LOGGED_IN);
        assertThat(run("IdentityAgent " + agent)).isEqualTo(LOGGED_IN);
    }

    @Test
    void thePlainKeyFollowsACertificateThatIsRefused() throws Exception {
        Path key = tools.key("key");
        tools.certify(key, tools.key("stranger"), "-n", "dash");
        server.authorize("dash", publicHalf(key));

        assertThat(run("IdentityFile key")).isEqualTo(LOGGED_IN);
    }

    @Test
    void anExpiredCertificateIsNamedAndDoesNotKeepItsKeyOut() throws Exception {
        Path key = tools.key("key");
        tools.certify(key, userAuthority, "-n", "dash", "-V", "20200101:20200102");

        assertRefused(run("IdentityFile key"), Reason.LOGIN_REFUSED, "key-cert.pub expired at 2020-01-02T00:00:00Z");
        server.authorize("dash", publicHalf(key));
        assertThat(run("IdentityFile key")).isEqualTo(LOGGED_IN);
    }

    @Test
    void eachKeyOfAnAgentCostsOneAttemptAndANamedOneComesFirst() throws Exception {
        List<Path> held = new ArrayList<>();
        for (int i = 1; i <= 8; i++) {
            held.add(key(tools, "k" + i, i <= 2 || i == 6 ? "rsa" : "ed25519"));
        }
        String agent = "IdentityAgent " + tools.agent(held.toArray(Path[]::new)) + "\n";

        server.authorize("dash", publicHalf(held.get(5)));
        assertThat(run(agent + "IdentityFile none")).isEqualTo(LOGGED_IN);
        assertRefused(
                run(agent + "IdentityFile k3.pub\nIdentitiesOnly yes"), Reason.LOGIN_REFUSED, "k3.pub was refused");

        server.authorize("dash", publicHalf(held.get(7)));
        assertRefused(run(agent + "IdentityFile none"), Reason.LOGIN_REFUSED, "MaxAuthTries left 2 more untried");
        assertThat(run(agent + "IdentityFile k8.pub")).isEqualTo(LOGGED_IN);
    }

    @Test
    void theNextKeyFollowsOneForWhichTheAgentDoesNotSign() throws Exception {
        Path guarded = tools.key("guarded");
        Path free = tools.key("free");
        Path agent = tools.agent();
        tools.add(agent, "-c", guarded.toString());
        server.authorize("dash", publicHalf(guarded), publicHalf(free));

        assertRefused(run("IdentityAgent " + agent), Reason.LOGIN_REFUSED, agent + " did not sign");
        tools.add(agent, free.toString());
        assertThat(run("IdentityAgent " + agent)).isEqualTo(LOGGED_IN);
    }

    @Test
    void anAgentThatHangsIsGivenUp() throws Exception {
        server.authorize("dash", publicHalf(tools.key("key")));
        try (ServerSocketChannel mute = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            mute.bind(UnixDomainSocketAddress.of(keys.resolve("mute")));

            assertThat(run("IdentityAgent mute\nIdentityFile key")).isEqualTo(LOGGED_IN);
        }
    }

    @Test
    void saysThatAServerWantsAPassword() throws Exception {
        tools.key("key");

        assertRefused(run("User csh\nIdentityFile key"), Reason.LOGIN_REFUSED, "it asks for password");
    }

    @ParameterizedTest
    @CsvSource({"ed25519, ssh-ed25519*", "ecdsa, ecdsa*", "rsa, rsa-sha2*"})
    void anAuthorityVouchesForAHostUnlessEitherKeyIsRevoked(String type, String algorithms) throws Exception {
        server.authorize("dash", publicHalf(tools.key("key")));
        String config = "IdentityFile key\nHostKeyAlgorithms " + algorithms;
        Files.delete(knownHosts);
        know("@cert-authority [127.0.0.1]:*", hostAuthority);
        assertThat(run(config)).isEqualTo(LOGGED_IN);

        String trusting = Files.readString(knownHosts);
        for (Path revoked : List.of(more.resolve(type), hostAuthority)) {
            Files.writeString(knownHosts, trusting);
            know("@revoked *", revoked);
            assertRefused(run(config), Reason.HOST_KEY_CHANGED, "is revoked");
        }
        assertThat(logins()).containsExactly("dash");
    }

    @Test
    void aHostCertificateMustNameTheAliasOrElseThePlainKeyCounts() throws Exception {
        server.authorize("dash", publicHalf(tools.key("key")));
        Files.delete(knownHosts);
        know("@cert-authority *", tools.key("stranger"));
        assertRefused(run("IdentityFile key"), Reason.HOST_KEY_UNKNOWN, "no @cert-authority line for this host has");

        know("@cert-authority certified,other", hostAuthority);
        assertThat(run("IdentityFile key\nHostKeyAlias certified")).isEqualTo(LOGGED_IN);
        assertRefused(run("IdentityFile key\nHostKeyAlias other"), Reason.HOST_KEY_UNKNOWN, "principals");
        know("other", more.resolve("ecdsa"));
        assertThat(run("IdentityFile key\nHostKeyAlias other")).isEqualTo(LOGGED_IN);
    }

    @Test
    void hostKeysStayStrictWhateverTheFileSays() throws Exception {
        server.authorize("dash", publicHalf(tools.key("key")));

        assertRefused(
                run("IdentityFile key\nStrictHostKeyChecking no\nUserKnownHostsFile /dev/null"),
                Reason.HOST_KEY_UNKNOWN,
                "nothing was sent");
        assertThat(run("IdentityFile key\nUserKnownHostsFile none\nGlobalKnownHostsFile known_hosts"))
                .isEqualTo(LOGGED_IN);
    }

    @ParameterizedTest
    @CsvSource({"Ciphers, aes256-ctr, 3des-cbc", "KexAlgorithms, -diffie-hellman-*, diffie-hellman-group1-sha1"})
    void algorithmsAreLimited(String keyword, String offered, String notOffered) throws Exception {
        server.authorize("dash", publicHalf(tools.key("key")));

        assertThat(run("IdentityFile key\n" + keyword + " " + offered)).isEqualTo(LOGGED_IN);
        assertRefused(
                run("IdentityFile key\n" + keyword + " " + notOffered),
                Reason.NO_ALGORITHM,
                "ssh_config limits them to " + notOffered);
    }

    @Test
    void twoJumpHostsHaveKeysOfTheirOwn() throws Exception {
        Inventory inventory = inventory(chain(), "");

        assertThat(run(inventory)).isEqualTo(LOGGED_IN);
        assertThat(logins()).containsExactly("nologin", "rbash", "dash");

        server.authorize("rbash");
        assertRefused(run(inventory), Reason.LOGIN_REFUSED, "jump host", "'rbash'", "inner was refused");
    }

    @Test
    void theInventoryAloneCanNameTheChain() throws Exception {
        chain();
        String hop = "{ address: '127.0.0.1:" + server.port() + "', user: %s, identity: %s }";
        String jumps = "config: none, user: dash, port: %d, identity: %s, known-hosts: %s, jump: [%s, %s]"
                .formatted(
                        server.port(),
                        keys.resolve("key"),
                        knownHosts,
                        hop.formatted("nologin", keys.resolve("outer")),
                        hop.formatted("rbash", keys.resolve("inner")));

        assertThat(run(read(yaml(jumps, "127.0.0.1")))).isEqualTo(LOGGED_IN);
        assertThat(logins()).containsExactly("nologin", "rbash", "dash");
    }

    @Test
    void aManagementHostThatIsAJumpHostIsReachedAsThatOne() throws Exception {
        Inventory inventory = inventory(chain().replace("User rbash", "User tcsh"), "");
        server.authorize("tcsh", keys.resolve("inner.pub"));
        SshAccess like = inventory.clusters().get(0).nodes().get(0).ssh();

        try (SshCommandRunner runner = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            assertThat(runner.runOn(new JumpHost("tcsh", "127.0.0.1", server.port()), like, whoAmI()))
                    .isInstanceOf(Exited.class);
        }
        assertThat(logins()).containsExactly("nologin", "tcsh");
    }

    @Test
    void aScanStopsAtTheFirstUnknownHostAndLogsInOnlyAtKnownJumpHosts() throws Exception {
        Inventory inventory = inventory(chain(), "");
        Files.delete(knownHosts);
        String listed = tools.run(
                "ssh-keygen", "-l", "-f", publicHalf(more.resolve("ed25519")).toString());
        List<String> names = new ArrayList<>();

        try (SshCommandRunner runner = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            for (int known = 0; known < 3; known++) {
                HostKeyScan.Unknown unknown = (HostKeyScan.Unknown) runner.scan(NODE);
                assertThat(logins()).hasSize(known);
                assertThat(unknown.isJumpHost()).isEqualTo(known < 2);
                assertThat(listed).contains(unknown.key().fingerprint());
                names.add(unknown.name());
                Files.writeString(
                        unknown.file(), unknown.line() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            assertThat(runner.scan(NODE)).isEqualTo(new HostKeyScan.Trusted());
        }
        assertThat(names).containsExactly("outer", "inner", "[127.0.0.1]:" + server.port());
        assertThat(logins()).containsExactly("nologin", "rbash");
    }

    @Test
    void keysThatWereReadAtTheStartNeedNoStoreLater() throws Exception {
        server.authorize("dash", publicHalf(tools.key("key", "-N", PASSPHRASE)));
        Path store = Files.writeString(keys.resolve("store"), PASSPHRASE);
        Inventory inventory = inventory("IdentityFile missing\nIdentityFile key", "passphrase-file: " + store);

        try (SshCommandRunner runner = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            assertThat(runner.readKeys(inventory))
                    .extracting(KeyFault::cause)
                    .containsExactly(KeyFault.Cause.UNREADABLE);
            Files.delete(store);
            assertThat(runner.run(NODE, whoAmI())).isEqualTo(LOGGED_IN);
        }
    }

    /** Makes and authorizes a key for each of the three logins, and returns their configuration. */
    private String chain() throws Exception {
        server.authorize("nologin", publicHalf(tools.key("outer")));
        server.authorize("rbash", publicHalf(tools.key("inner")));
        server.authorize("dash", publicHalf(tools.key("key")));
        return """
                Host node
                  ProxyJump outer,inner
                  IdentityFile key
                Host outer
                  User nologin
                  HostKeyAlias outer
                Host inner
                  User rbash
                  HostKeyAlias inner
                Host outer inner
                  IdentityFile %n
                """;
    }

    /** The lines come first, so they override the settings that lead to the server. */
    private Inventory inventory(String lines, String ssh) throws IOException {
        Path config = Files.writeString(keys.resolve("config"), lines + """

                        Host *
                          HostName 127.0.0.1
                          Port %d
                          User dash
                          IdentityFile none
                          IdentityAgent none
                          UserKnownHostsFile known_hosts
                          GlobalKnownHostsFile none
                        """.formatted(server.port()));
        return read(yaml("config: " + config + ", " + ssh, "node"));
    }

    private static String yaml(String ssh, String address) {
        return "quiesce: { ssh: { %s }, clusters: [{ name: c, stack: hosts, nodes: [{ name: n, address: %s }] }] }"
                .formatted(ssh, address);
    }

    private CommandResult run(String config) throws IOException {
        return run(inventory(config, ""));
    }

    private static CommandResult run(Inventory inventory) {
        try (SshCommandRunner runner = new SshCommandRunner(inventory, SshSettings.DEFAULTS)) {
            return runner.run(NODE, whoAmI());
        }
    }

    private static Command whoAmI() {
        return Command.readOnly("who." + System.nanoTime(), "id -un", Duration.ofSeconds(20));
    }

    /** The accounts that the server has let in during this test. */
    private List<String> logins() throws IOException {
        return Pattern.compile("Accepted publickey for (\\w+)")
                .matcher(server.log().substring(logBefore))
                .results()
                .map(found -> found.group(1))
                .toList();
    }

    private void know(String hosts, Path key) throws IOException {
        Files.writeString(
                knownHosts,
                hosts + " " + Files.readString(publicHalf(key)),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    private static Path key(OpenSshTools tools, String name, String type) throws Exception {
        return tools.key(name, "-t", type, "-b", bits(type));
    }

    private static String bits(String type) {
        return type.equals("rsa") ? "2048" : "256";
    }

    private static void assertRefused(CommandResult result, Reason reason, String... words) {
        assertThat(result).isInstanceOfSatisfying(NotStarted.class, not -> {
            assertThat(not.why()).contains(words).doesNotContain(PASSPHRASE);
            assertThat(not.reason()).isEqualTo(reason);
        });
    }
}
