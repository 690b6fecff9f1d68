package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.RealNodeContract;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.JumpHost;
import io.quiesce.inventory.SshAccess;
import io.quiesce.remote.ssh.SshServerFixture.Server;
import io.quiesce.remote.ssh.SshSettings.PhaseTimeouts;
import io.quiesce.support.Part;
import io.quiesce.support.SshLogins;
import io.quiesce.support.wire.Wire.Trouble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntry;
import org.apache.sshd.common.kex.BuiltinDHFactories;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag(Part.STORIES)
final class SshCommandRunnerIT extends RealNodeContract {

    private static final Target NODE = SshServerFixture.target("n1");

    @TempDir
    Path dir;

    private SshServerFixture servers;
    private final List<ServerSocket> silent = new ArrayList<>();
    private Server server;
    private SshCommandRunner runner;

    @BeforeEach
    void start() throws Exception {
        servers = new SshServerFixture(dir);
        server = servers.start("n1");
        runner = new SshCommandRunner(servers::find, settings(Duration.ofSeconds(90)));
    }

    @AfterEach
    void stop() throws IOException {
        runner.close();
        servers.close();
        for (ServerSocket socket : silent) {
            socket.close();
        }
    }

    private static SshSettings settings(Duration idleClose) {
        return settings(idleClose, PhaseTimeouts.KEY_EXCHANGE, PhaseTimeouts.LOGIN);
    }

    private static SshSettings settings(Duration idleClose, Duration keyExchange, Duration login) {
        SshSettings defaults = SshSettings.DEFAULTS;
        return new SshSettings(
                64 * 1024,
                defaults.connectsAtOnce(),
                idleClose,
                new PhaseTimeouts(Duration.ofSeconds(1), keyExchange, login, PhaseTimeouts.REPLY),
                defaults.keepAliveInterval(),
                defaults.keepAliveCount());
    }

    @Override
    protected CommandRunner runner() {
        return runner;
    }

    @Override
    protected Target node() {
        return NODE;
    }

    @Override
    protected int outputCapBytes() {
        return 64 * 1024;
    }

    @Override
    protected void cutLines() {
        server.cutLines();
    }

    @Override
    protected List<String> kept() throws IOException {
        return server.kept();
    }

    @Override
    protected Target nodeWith(Trouble trouble) throws Exception {
        switch (trouble) {
            // accepts connections and stays silent, as a hung host does
            case SILENT -> servers.put("bad", silentPort(), servers.identityFile(), Optional.empty());
            case PORT_CLOSED -> servers.put("bad", closedPort(), servers.identityFile(), Optional.empty());
            case LOGIN_REFUSED -> {
                Path stranger = servers.writeIdentity("stranger", SshServerFixture.newKey());
                servers.put("bad", server.port(), stranger, Optional.empty());
            }
            case HOST_KEY_UNKNOWN -> servers.startUnknown("bad");
            case HOST_KEY_CHANGED -> servers.trust(servers.startUnknown("bad"), SshServerFixture.newKey());
            case CUT_BEFORE_EXEC -> servers.start("bad").cutBeforeExec = true;
        }
        return SshServerFixture.target("bad");
    }

    @Override
    protected Target nodeThatCutsTheLine() throws Exception {
        servers.start("cut").cutAfterExec = true;
        return SshServerFixture.target("cut");
    }

    private int silentPort() throws IOException {
        ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        silent.add(socket);
        return socket.getLocalPort();
    }

    private static int closedPort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    /** A node may be removed from the inventory during a run. */
    @Test
    void nothingIsSentToANodeThatTheInventoryDoesNotHave() {
        Target nobody = new Target("c", "nobody");

        assertThat(runner.run(nobody, Command.readOnly("a", "true", PATIENT))).isEqualTo(NotStarted.noSuchNode(nobody));
        assertThat(runner.stop(nobody, "a")).isEqualTo(NotStarted.noSuchNode(nobody));
    }

    @Test
    void aPowerRequestIsTheCallersMistake() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> runner.run(NODE, Command.power("a", "power on", PATIENT)))
                .withMessageContaining("power on");
        assertThat(server.received).isEmpty();
    }

    @Test
    void runsAReadOnAHostThatIsNoNode() throws Exception {
        Server bastion = servers.start("bastion");
        Server management = servers.start("management");
        SshAccess like = access(jumpHostAt(bastion.port()), true);

        assertThat(runner.runOn(
                        new JumpHost("ops", "127.0.0.1", management.port()),
                        like,
                        Command.readOnly(newId(), "cat", PATIENT).withInput("read from standard input")))
                .isEqualTo(printed("read from standard input"));
        assertThat(management.received)
                .singleElement()
                .satisfies(line -> assertThat(line).doesNotContain("sudo", "read from standard input"));
        assertThat(bastion.logins).containsExactly("jumper");
    }

    @Test
    void aJumpHostMayBeTheHostItself() throws Exception {
        Server bastion = servers.start("bastion");
        JumpHost host = new JumpHost("ops", "127.0.0.1", bastion.port());

        assertThat(runner.runOn(host, access(Optional.of(host), false), Command.readOnly(newId(), "true", PATIENT)))
                .isEqualTo(new Exited(0, Output.EMPTY, Output.EMPTY));
        assertThat(bastion.logins).containsExactly("ops");
    }

    @Test
    void sendsNothingToAHostWhoseKeyIsUnknownOrChanged() throws Exception {
        Server unknown = servers.startUnknown("unknown");
        Server changed = servers.startUnknown("changed");
        servers.trust(changed, SshServerFixture.newKey());

        assertThat(onHost(unknown).reason()).isEqualTo(Reason.HOST_KEY_UNKNOWN);
        assertThat(onHost(changed).reason()).isEqualTo(Reason.HOST_KEY_CHANGED);
        assertThat(onHost(changed).why()).contains("management host");
        assertThat(unknown.logins).isEmpty();
        assertThat(changed.logins).isEmpty();
    }

    private NotStarted onHost(Server host) {
        return (NotStarted) runner.runOn(
                new JumpHost("ops", "127.0.0.1", host.port()),
                access(Optional.empty(), false),
                Command.readOnly(newId(), "true", PATIENT));
    }

    @Test
    void onlyReadsRunOnAHostThatIsNoNode() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> runner.runOn(
                        new JumpHost("ops", "127.0.0.1", server.port()),
                        access(Optional.empty(), false),
                        Command.change(newId(), "true", PATIENT)))
                .withMessageContaining("ACT");
    }

    private SshAccess access(Optional<JumpHost> jump, boolean sudo) {
        return SshLogins.withKey(
                "root", servers.identityFile(), servers.knownHosts(), Duration.ofSeconds(2), jump, sudo);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA\n",
                "-----BEGIN ENCRYPTED PRIVATE KEY-----\nAAAA\n"
            })
    void anIdentityWithAPassphraseIsRefusedBeforeItIsParsed(String key) throws Exception {
        Path identity = Files.writeString(server.home.resolve("encrypted"), key);
        servers.put("locked", server.port(), identity, Optional.empty());

        assertThat(readOn("locked", "true")).isInstanceOfSatisfying(NotStarted.class, not -> {
            assertThat(not.reason()).isEqualTo(Reason.LOGIN_REFUSED);
            assertThat(not.why()).contains(identity.toString(), "has a passphrase");
        });
    }

    @Test
    void oneLoginServesManyCommands() {
        read("true");
        List<CompletableFuture<CommandResult>> many = IntStream.range(0, 20)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> read("echo " + i)))
                .toList();

        assertThat(many).allSatisfy(f -> assertThat(f.join()).isInstanceOf(Exited.class));
        assertThat(server.logins).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void opensMoreConnectionsWhenTheServerLimitsChannels(int room) {
        server.allowChannels(room);
        ExecutorService threads = Executors.newFixedThreadPool(8);

        List<CompletableFuture<CommandResult>> many = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> read("sleep 2; echo " + i), threads))
                .toList();

        assertThat(many).extracting(CompletableFuture::join).hasOnlyElementsOfType(Exited.class);
        threads.shutdown();
        assertThat(server.logins).hasSizeBetween(8 / room, 8);
        int logins = server.logins.size();
        assertThat(read("true")).isInstanceOf(Exited.class);
        assertThat(server.logins).hasSize(logins);
    }

    @Test
    void aServerThatLetsNobodyRunACommandIsNamed() {
        server.allowChannels(0);

        assertThat(read("true"))
                .isInstanceOfSatisfying(
                        NotStarted.class, not -> assertThat(not.why()).contains("MaxSessions"));
    }

    @Test
    void aBrokenConnectionIsReplacedBeforeTheNextCommand() {
        read("true");

        server.cutLines();

        assertThat(read("echo again")).isEqualTo(printed("again\n"));
        assertThat(server.logins).hasSize(2);
    }

    @Test
    void anIdleConnectionIsClosedAfterItHasTidiedUp() throws Exception {
        try (SshCommandRunner hasty = new SshCommandRunner(servers::find, settings(Duration.ofMillis(300)))) {
            Command act = Command.change(newId(), "true", PATIENT);
            hasty.run(NODE, act);
            hasty.forget(NODE, act.id());

            await().atMost(10, TimeUnit.SECONDS).until(() -> server.sessions() == 0);

            assertThat(server.kept()).isEmpty();
            assertThat(hasty.run(NODE, Command.readOnly(newId(), "echo back", PATIENT)))
                    .isEqualTo(printed("back\n"));
        }
    }

    @Test
    void anEngineThatMayCountAsDeadSendsNoAct() {
        try (SshCommandRunner stale =
                new SshCommandRunner(servers::find, settings(Duration.ofSeconds(90)), ids -> {}, () -> false)) {
            CommandResult result = stale.run(NODE, Command.change(newId(), "touch done", PATIENT));

            assertThat(result).isInstanceOfSatisfying(NotStarted.class, refused -> {
                assertThat(refused.reason()).isEqualTo(Reason.BROKEN);
                assertThat(refused.why()).contains("this server stalled");
            });
            // reads and stop requests are never held back
            assertThat(stale.run(NODE, Command.readOnly(newId(), "test -e done", PATIENT)))
                    .isEqualTo(new Exited(1, Output.EMPTY, Output.EMPTY));
        }
    }

    @Test
    void anotherRunnerRemovesTheForgottenActsOfADeadOne() throws Exception {
        Command act = Command.change(newId(), "true", PATIENT);
        runner.run(NODE, act);
        Set<String> told = ConcurrentHashMap.newKeySet();
        try (SshCommandRunner another =
                new SshCommandRunner(servers::find, settings(Duration.ofMillis(300)), told::addAll, () -> true)) {

            another.forget(NODE, act.id());

            await().atMost(10, TimeUnit.SECONDS).until(() -> told.contains(act.id()));
            assertThat(server.kept()).isEmpty();
        }
    }

    @Test
    void removesAForgottenActOnRequest() {
        Command act = Command.change(newId(), "true", PATIENT);
        runner.run(NODE, act);
        try (SshCommandRunner another = new SshCommandRunner(servers::find, settings(Duration.ofSeconds(90)))) {
            another.forget(NODE, act.id());

            another.removeDueJobDirectories();

            // a new runner would start removing by itself after ten seconds
            await().atMost(9, TimeUnit.SECONDS).until(() -> server.kept().isEmpty());
        }
    }

    @Test
    void aForgottenActIsRemovedSoonAlsoWhereOnlyReadsFollow() {
        try (SshCommandRunner busy = new SshCommandRunner(servers::find, settings(Duration.ofSeconds(3)))) {
            Command act = Command.change(newId(), "true", PATIENT);
            busy.run(NODE, act);
            busy.forget(NODE, act.id());

            await().atMost(10, TimeUnit.SECONDS).until(() -> {
                busy.run(NODE, Command.readOnly(newId(), "true", PATIENT));
                return server.kept().isEmpty();
            });

            assertThat(server.logins).as("the line was never idle").hasSize(1);
        }
    }

    @Test
    void saysWhichActsAreGoneWhenTheNextCommandHasTakenThemAway() throws Exception {
        Set<String> told = ConcurrentHashMap.newKeySet();
        try (SshCommandRunner another =
                new SshCommandRunner(servers::find, settings(Duration.ofSeconds(90)), told::addAll, () -> true)) {
            Command first = Command.change(newId(), "true", PATIENT);
            Command next = Command.change(newId(), "true", PATIENT);
            another.run(NODE, first);
            another.forget(NODE, first.id());
            // the job is run again before its removal, so its files must stay
            another.run(NODE, first);
            assertThat(told).isEmpty();
            another.forget(NODE, first.id());

            another.run(NODE, next);

            assertThat(told).containsExactly(first.id());
            assertThat(server.kept()).containsExactly(next.id());
            another.forget(NODE, next.id());
        }
        assertThat(server.kept()).isEmpty();
    }

    @Test
    void closingTidiesUpAndClosesAllConnections() throws Exception {
        Command act = Command.change(newId(), "true", PATIENT);
        runner.run(NODE, act);
        runner.forget(NODE, act.id());

        runner.close();

        await().atMost(10, TimeUnit.SECONDS).until(() -> server.sessions() == 0);
        assertThat(server.kept()).isEmpty();
        await().atMost(10, TimeUnit.SECONDS)
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(t ->
                                t.getName().startsWith("sshj") && t.getName().contains(":" + server.port() + "-")));
    }

    @Test
    void usesSudoForReadsActsAndStops() throws Exception {
        servers.withSudo(server, "[ \"$1\" = -n ] && shift && exec env AS_ROOT=yes \"$@\"");
        Command act = Command.change(newId(), "echo $AS_ROOT", PATIENT);

        assertThat(read("echo $AS_ROOT")).isEqualTo(printed("yes\n"));
        assertThat(runner.run(NODE, act)).isEqualTo(printed("yes\n"));
        assertThat(runner.stop(NODE, act.id())).isEqualTo(printed("0\n"));
        assertThat(server.kept()).isEmpty();
        assertThat(server.received).hasSize(3).allMatch(line -> line.contains("exec sudo -n "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sudo", "sudo-rs"})
    void aSudoThatAsksForAPasswordIsNoAnswerOfTheCommand(String name) throws Exception {
        servers.withSudo(server, "echo '" + name + ": a password is required' >&2; exit 1");

        for (Command command :
                List.of(Command.readOnly(newId(), "true", PATIENT), Command.change(newId(), "true", PATIENT))) {
            assertThat(runner.run(NODE, command)).isInstanceOfSatisfying(NotStarted.class, not -> {
                assertThat(not.reason()).isEqualTo(Reason.SUDO_REFUSED);
                assertThat(not.why()).contains("a password is required");
            });
        }
    }

    @Test
    void aMissingSudoIsNamedWithoutOurOwnScript() throws Exception {
        servers.withSudo(server, "exec sh -c 'PATH=/nowhere; exec sudo' \"$4\"");

        assertThat(runner.run(NODE, Command.readOnly(newId(), "true", PATIENT)))
                .isInstanceOfSatisfying(NotStarted.class, not -> {
                    assertThat(not.reason()).isEqualTo(Reason.SUDO_REFUSED);
                    assertThat(not.why()).contains("sudo: not found").doesNotContain("eval");
                });
    }

    @Test
    void aSudoWarningIsNeitherARefusalNorOutput() throws Exception {
        servers.withSudo(server, "echo 'sudo: unable to resolve host n1' >&2; shift; exec \"$@\"");

        assertThat(read("exit 1")).isEqualTo(new Exited(1, Output.EMPTY, Output.EMPTY));
    }

    @Test
    void loginShellMessagesAreStrippedFromTheOutput() {
        server.profile = "echo Welcome; echo 'no mail' >&2; printf '$ '; ";

        assertThat(read("echo up; echo odd >&2")).isEqualTo(new Exited(0, Output.of("up\n"), Output.of("odd\n")));
        assertThat(runner.run(NODE, Command.change(newId(), "echo done", PATIENT)))
                .isEqualTo(printed("done\n"));
    }

    @Test
    void aLoginThatRunsNoCommandIsNoAnswer() {
        server.profile = "echo 'This account is not available.'; exit 0; ";

        assertThat(read("true")).isInstanceOfSatisfying(NotStarted.class, not -> {
            assertThat(not.reason()).isEqualTo(Reason.LOGIN_REFUSED);
            assertThat(not.why()).endsWith("ended with 0 and ran no command (This account is not available.)");
        });
    }

    @Test
    void anUnknownHostKeyIsShownAsOpenSshShowsIt() throws Exception {
        Server stranger = servers.startUnknown("stranger");

        NotStarted result = (NotStarted) readOn("stranger", "true");

        assertThat(result.why())
                .contains("c/stranger", "127.0.0.1:" + stranger.port(), "unknown", "nothing was sent")
                .contains(KeyUtils.getFingerPrint(stranger.hostKey.getPublic()));
        assertThat(stranger.received).isEmpty();
        assertThat(stranger.logins).isEmpty();
    }

    @Test
    void aKeyThatIsAddedLaterIsSeen() throws Exception {
        Server stranger = servers.startUnknown("stranger");
        Target target = SshServerFixture.target("stranger");
        assertThat(runner.run(target, Command.readOnly(newId(), "true", PATIENT)))
                .isInstanceOf(NotStarted.class);

        servers.trust(stranger, stranger.hostKey);

        assertThat(runner.run(target, Command.readOnly(newId(), "true", PATIENT)))
                .isInstanceOf(Exited.class);
    }

    @Test
    void oneBadLineOfKnownHostsSpoilsNothing() throws Exception {
        servers.addKnownHost("other ssh-ed25519 AAAA");

        assertThat(read("true")).isInstanceOf(Exited.class);
    }

    @Test
    void goesThroughAJumpHost() throws Exception {
        Server bastion = servers.start("bastion");
        for (String name : List.of("behind1", "behind2")) {
            Server behind = servers.start(name);
            servers.put(name, behind.port(), servers.identityFile(), jumpHostAt(bastion.port()));

            assertThat(readOn(name, "echo " + name)).isEqualTo(printed(name + "\n"));
        }
        assertThat(bastion.logins).containsExactly("jumper");
        assertThat(bastion.received).isEmpty();
    }

    @Test
    void anSshdThatPenalisesUsIsNotTakenForDead() throws Exception {
        int port = penalisingPort();
        servers.put("direct", port, servers.identityFile(), Optional.empty());
        servers.put(
                "behind",
                port,
                servers.identityFile(),
                jumpHostAt(servers.start("bastion").port()));
        servers.put("beyond", server.port(), servers.identityFile(), jumpHostAt(port));

        for (String node : List.of("direct", "behind", "beyond")) {
            assertThat(runner.run(SshServerFixture.target(node), Command.readOnly(newId(), "true", PATIENT)))
                    .as(node)
                    .isInstanceOfSatisfying(NotStarted.class, not -> {
                        assertThat(not.reason()).as(not.why()).isEqualTo(Reason.THROTTLED);
                        assertThat(not.why()).contains("PerSourcePenalties");
                    });
        }
    }

    /** Drops each connection as OpenSSH does since 9.8. */
    private int penalisingPort() throws IOException {
        ServerSocket listener = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        silent.add(listener);
        new Thread(new FutureTask<Void>(() -> {
                    while (true) {
                        try (Socket client = listener.accept()) {
                            client.getOutputStream()
                                    .write("Not allowed at this time\r\n".getBytes(StandardCharsets.US_ASCII));
                            // after a reset, a jump host might drop that line
                            var unused = client.getInputStream().read(new byte[256]);
                        }
                    }
                }))
                .start();
        return listener.getLocalPort();
    }

    @ParameterizedTest
    @EnumSource(names = {"mlkem768x25519", "dhg14"})
    void reachesAServerWithOnlyANewOrOnlyAnOldKeyExchange(BuiltinDHFactories keyExchange) {
        server.offerOnly(keyExchange);

        assertThat(readOn("n1", "echo in")).isEqualTo(printed("in\n"));
    }

    @Test
    void saysWhichAlgorithmToEnable() {
        server.offerOnly(BuiltinDHFactories.sntrup761x25519_openssh);

        assertThat(runner.run(NODE, Command.readOnly(newId(), "true", PATIENT)))
                .isInstanceOfSatisfying(NotStarted.class, not -> {
                    assertThat(not.reason()).as(not.why()).isEqualTo(Reason.NO_ALGORITHM);
                    assertThat(not.why())
                            .contains("KexAlgorithms", "enable curve25519-sha256")
                            .hasSizeLessThan(200);
                });
    }

    @Test
    void saysThatTheJumpHostDoesNotGetThrough() throws Exception {
        Server bastion = servers.start("bastion");
        servers.put("behind", closedPort(), servers.identityFile(), jumpHostAt(bastion.port()));

        assertThat(readOn("behind", "true")).isInstanceOfSatisfying(NotStarted.class, not -> {
            assertThat(not.reason()).isIn(Reason.REFUSED, Reason.UNREACHABLE);
            assertThat(not.why()).contains("jump host");
        });
    }

    @Test
    void aJumpHostThatIsAwaySaysNothingOfTheNodeBehindIt() throws Exception {
        for (int port : List.of(closedPort(), silentPort())) {
            servers.put("behind" + port, server.port(), servers.identityFile(), jumpHostAt(port));

            assertThat(readOn("behind" + port, "true")).isInstanceOfSatisfying(NotStarted.class, not -> {
                assertThat(not.reason()).isEqualTo(Reason.NO_WAY);
                assertThat(not.why()).contains("through the jump host", "jump host", String.valueOf(port));
            });
        }
    }

    @Test
    void onlyAnAddressThatTakesNoConnectionIsUnreachable() throws Exception {
        int port;
        try (ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                Socket first = new Socket(full.getInetAddress(), full.getLocalPort());
                Socket second = new Socket(full.getInetAddress(), full.getLocalPort())) {
            assertThat(first.isConnected() && second.isConnected()).isTrue();
            port = full.getLocalPort();
            servers.put("away", port, servers.identityFile(), Optional.empty());

            assertThat(readOn("away", "true"))
                    .isInstanceOfSatisfying(
                            NotStarted.class, not -> assertThat(not.reason()).isEqualTo(Reason.UNREACHABLE));
        }
    }

    @Test
    void aSilentNodeIsNotTakenForOffOnAnyRoute() throws Exception {
        Server bastion = servers.start("bastion");
        servers.put("hangs", silentPort(), servers.identityFile(), Optional.empty());
        servers.put("behind", silentPort(), servers.identityFile(), jumpHostAt(bastion.port()));

        Duration second = Duration.ofSeconds(1);
        try (SshCommandRunner hasty = new SshCommandRunner(servers::find, settings(PATIENT, second, second))) {
            for (String node : List.of("hangs", "behind")) {
                CommandResult result =
                        hasty.run(SshServerFixture.target(node), Command.readOnly(newId(), "true", PATIENT));

                assertThat(NodePresence.of(result)).as(node).isEqualTo(NodePresence.UNKNOWN);
                assertThat(Reading.endingText(result)).as(node).contains("accepts connections but does not respond");
            }
        }
    }

    @Test
    void anUnresolvableHostNameIsReportedAsNoWay() {
        SshAccess like = access(Optional.empty(), false);

        assertThat(runner.runOn(
                        new JumpHost("ops", "nobody.invalid", 22), like, Command.readOnly(newId(), "true", PATIENT)))
                .isInstanceOfSatisfying(NotStarted.class, not -> {
                    assertThat(not.reason()).isEqualTo(Reason.NO_WAY);
                    assertThat(not.why()).contains("its name does not resolve", "nobody.invalid");
                });
    }

    @Test
    void thePublicHalfOfAnOlderKeyBesideTheIdentityDoesNoHarm() throws Exception {
        Files.writeString(
                Path.of(servers.identityFile() + ".pub"),
                PublicKeyEntry.toString(SshServerFixture.newKey().getPublic()) + " older\n");

        assertThat(read("true")).isInstanceOf(Exited.class);
    }

    @Test
    void anUnreadableIdentityIsARefusedLogin() throws Exception {
        Path garbage = Files.writeString(dir.resolve("garbage"), "no key\n");
        servers.put("n2", server.port(), garbage, Optional.empty());

        assertThat(readOn("n2", "true")).isInstanceOfSatisfying(NotStarted.class, not -> {
            assertThat(not.reason()).isEqualTo(Reason.LOGIN_REFUSED);
            assertThat(not.why()).contains(garbage.toString());
        });
    }

    @Test
    void aNodeWithSeveralKeysIsCheckedByTheOneThatIsKnown() throws Exception {
        KeyPair rsa = KeyUtils.generateKeyPair("ssh-rsa", 2048);
        Server both = servers.startUnknown("both");
        both.alsoShow(rsa);
        servers.trust(both, rsa);

        assertThat(readOn("both", "echo rsa")).isEqualTo(printed("rsa\n"));
    }

    private CommandResult readOn(String node, String line) {
        return runner.run(SshServerFixture.target(node), Command.readOnly(newId(), line, PATIENT));
    }

    private static Optional<JumpHost> jumpHostAt(int port) {
        return Optional.of(new JumpHost("jumper", "127.0.0.1", port));
    }
}
