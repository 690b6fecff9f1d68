package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandLine;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.RealNodeContract;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Node;
import io.quiesce.remote.ssh.SshSettings.PhaseTimeouts;
import io.quiesce.support.Part;
import io.quiesce.support.wire.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the runner contract against a real OpenSSH server, with common login shells and kinds of account. */
@Tag(Part.SSH)
class OpenSshIT {

    private static final Duration PATIENT = Duration.ofSeconds(20);
    private static final int CAP_BYTES = 64 * 1024;
    private static final Exited NO_MATCH = new Exited(1, Output.EMPTY, Output.EMPTY);

    @TempDir
    private static Path directory;

    private static OpenSshServer server;
    private static SshCommandRunner runner;
    private static final Map<String, Node> TROUBLED = new ConcurrentHashMap<>();

    @BeforeAll
    static void start() throws Exception {
        assumeThat(OpenSshServer.missing()).as("what is missing").isEmpty();
        server = new OpenSshServer(directory);
        server.withSudo("sudoer");
        server.withSudo("asked");
        Files.writeString(server.home("bash").resolve(".bashrc"), "echo Welcome; echo 'no mail' >&2\n");
        SshSettings defaults = SshSettings.DEFAULTS;
        runner = new SshCommandRunner(
                target -> Optional.ofNullable(TROUBLED.get(target.node())).or(() -> server.find(target)),
                new SshSettings(
                        CAP_BYTES,
                        defaults.connectsAtOnce(),
                        defaults.idleClose(),
                        new PhaseTimeouts(
                                Duration.ofSeconds(1),
                                PhaseTimeouts.KEY_EXCHANGE,
                                PhaseTimeouts.LOGIN,
                                PhaseTimeouts.REPLY),
                        defaults.keepAliveInterval(),
                        defaults.keepAliveCount()));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (server != null) {
            runner.close();
            server.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"dash", "fish", "tcsh", "csh", "forced"})
    void anyLoginShellRunsReadsAndActs(String account) {
        List<String> nasty =
                List.of("", "'", "\"", "\\", "\\'", "!!", "$HOME", "`id`", "a\nb", "*", "%s", "{a,b}", "~", "ü✓");
        String print = CommandLine.build("printf", "%s|") + " "
                + String.join(" ", nasty.stream().map(CommandLine::quote).toList());
        Exited all = new Exited(0, Output.of(String.join("|", nasty) + "|"), Output.EMPTY);
        Command act = Command.change("act." + System.nanoTime(), print, PATIENT);

        assertThat(read(account, print)).isEqualTo(all);
        assertThat(read(account, "pgrep -f no-such-worker; exit $?")).isEqualTo(NO_MATCH);
        assertThat(run(account, Command.change(act.id() + ".pkill", "pkill -0 -f no-such-worker; exit $?", PATIENT)))
                .isEqualTo(NO_MATCH);
        assertThat(read(account, "echo odd >&2; exit 3")).isEqualTo(new Exited(3, Output.EMPTY, Output.of("odd\n")));
        assertThat(run(
                        account,
                        Command.readOnly("hangs." + System.nanoTime(), "sleep 30.111; true", Duration.ofMillis(700))))
                .isInstanceOfSatisfying(
                        TimedOut.class, late -> assertThat(late.left()).isZero());
        assertThat(run(account, act)).isEqualTo(all);
        assertThat(run(account, act)).isEqualTo(all);
        assertThat(runner.stop(OpenSshServer.target(account), act.id()))
                .isInstanceOfSatisfying(
                        Exited.class, e -> assertThat(e.out().lines()).last().isEqualTo("0"));
    }

    @ParameterizedTest
    @CsvSource({
        "rbash, LOGIN_REFUSED, exec: restricted",
        "nologin, LOGIN_REFUSED, This account is currently not available.",
        "asked, SUDO_REFUSED, a password is required"
    })
    void saysWhatKeepsALoginFromRunningCommands(String account, Reason reason, String why) {
        assertThat(read(account, "true")).isInstanceOfSatisfying(NotStarted.class, not -> {
            assertThat(not.reason()).isEqualTo(reason);
            assertThat(not.why()).contains("'" + account + "'", why);
        });
    }

    @Test
    void commandsDoNotWaitForEachOtherWhereAConnectionHasOneSession() {
        ExecutorService threads = Executors.newFixedThreadPool(8);

        List<CompletableFuture<CommandResult>> all = IntStream.range(0, 8)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> read("single", "sleep 1; echo " + i), threads))
                .toList();

        assertThat(all).extracting(CompletableFuture::join).hasOnlyElementsOfType(Exited.class);
        threads.shutdown();
    }

    private static CommandResult run(String account, Command command) {
        return runner.run(OpenSshServer.target(account), command);
    }

    private static CommandResult read(String account, String line) {
        return run(account, Command.readOnly("read." + System.nanoTime(), line, PATIENT));
    }

    abstract static class Account extends RealNodeContract {

        private final String name;
        private final List<AutoCloseable> opened = new ArrayList<>();

        Account(String name) {
            this.name = name;
        }

        @AfterEach
        void close() throws Exception {
            for (AutoCloseable one : opened) {
                one.close();
            }
            TROUBLED.clear();
        }

        @Override
        protected CommandRunner runner() {
            return runner;
        }

        @Override
        protected Target node() {
            return OpenSshServer.target(name);
        }

        @Override
        protected int outputCapBytes() {
            return CAP_BYTES;
        }

        /** sshj announces window space before counting it (issue 328). More output makes that race likelier. */
        @Override
        protected int hugeBytes() {
            return 8 * 1024 * 1024;
        }

        @Override
        protected void cutLines() {
            server.cutLines();
        }

        @Override
        protected List<String> kept() throws IOException {
            Path kept = server.home(name).resolve(".quiesce");
            if (!Files.isDirectory(kept)) {
                return List.of();
            }
            try (Stream<Path> entries = Files.list(kept)) {
                return entries.map(entry -> entry.getFileName().toString()).toList();
            }
        }

        @Override
        protected Target nodeWith(Trouble trouble) throws Exception {
            Path identity = server.identity();
            Path knownHosts = server.knownHosts();
            int port = server.port();
            switch (trouble.reason()) {
                // accepts connections and stays silent, as a hung host does
                case SILENT -> port = socket().getLocalPort();
                case REFUSED -> {
                    try (ServerSocket socket = socket()) {
                        port = socket.getLocalPort();
                    }
                }
                case LOGIN_REFUSED -> identity = server.strangersIdentity();
                case HOST_KEY_UNKNOWN -> knownHosts = directory.resolve("nothing");
                case HOST_KEY_CHANGED -> knownHosts = server.outdatedKnownHosts();
                case BROKEN -> {
                    Wire wire = new Wire(port);
                    opened.add(wire);
                    wire.meets(Wire.Trouble.CUT, Wire.Phase.LOGIN);
                    port = wire.port();
                    knownHosts = server.knownHosts(port);
                }
                default -> throw new IllegalArgumentException(trouble.toString());
            }
            TROUBLED.put("troubled", server.node(name, port, identity, knownHosts));
            return OpenSshServer.target("troubled");
        }

        private ServerSocket socket() throws IOException {
            ServerSocket socket = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
            opened.add(socket);
            return socket;
        }

        @Override
        protected Target nodeThatCutsTheLine() {
            return OpenSshServer.target("cut");
        }
    }

    @Nested
    class WithBashAndAProfileThatTalks extends Account {
        WithBashAndAProfileThatTalks() {
            super("bash");
        }
    }

    @Nested
    class WithOneSessionForEachConnection extends Account {
        WithOneSessionForEachConnection() {
            super("single");
        }
    }

    @Nested
    class WithSudo extends Account {
        WithSudo() {
            super("sudoer");
        }
    }
}
