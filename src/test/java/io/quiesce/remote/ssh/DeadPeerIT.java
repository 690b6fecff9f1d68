package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.ConnectionLost;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.JumpHost;
import io.quiesce.remote.ssh.SshServerFixture.Moment;
import io.quiesce.remote.ssh.SshServerFixture.Server;
import io.quiesce.remote.ssh.SshSettings.PhaseTimeouts;
import io.quiesce.support.Part;
import io.quiesce.support.wire.Wire;
import io.quiesce.support.wire.Wire.Trouble;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The runner notices a peer that goes silent without closing, long before the command's deadline. */
@Tag(Part.SSH)
final class DeadPeerIT {

    private static final Duration PATIENT = Duration.ofMinutes(3);

    /** The moment at which the peer goes silent. */
    enum Silence {
        /** The peer does not even answer the TCP connect. */
        BEFORE_CONNECT(false),
        AFTER_CONNECT(false),
        IN_KEY_EXCHANGE(false),
        IN_LOGIN(false),
        BETWEEN_COMMANDS(false),
        AT_THE_JUMP_HOST(false),
        IN_A_LONG_READ(true),
        IN_A_LONG_ACT(true),
        /** The runner is sending more than the peer reads. */
        WHILE_IT_IS_SENT_MUCH(true);

        private final boolean sent;

        Silence(boolean sent) {
            this.sent = sent;
        }

        private String node() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    private record Noticed(CommandResult result, Duration after) {}

    @TempDir
    Path directory;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Map<String, Wire> wires = new ConcurrentHashMap<>();
    private final List<AutoCloseable> open = new ArrayList<>();
    private SshServerFixture servers;
    private Server server;
    private SshCommandRunner runner;

    @BeforeEach
    void start() throws Exception {
        servers = new SshServerFixture(directory);
        server = servers.start("server");
    }

    @AfterEach
    void stop() throws Exception {
        threads.shutdownNow();
        for (Wire wire : wires.values()) {
            wire.close();
        }
        for (AutoCloseable one : open) {
            one.close();
        }
        runner.close();
        servers.close();
    }

    @Test
    void aSilentPeerIsNoticedByTheTimesThatAreSet() throws Exception {
        SshSettings defaults = SshSettings.DEFAULTS;
        Duration limit = Duration.ofSeconds(6);

        assertAllAreNoticed(
                new SshSettings(
                        defaults.outputCapBytes(),
                        defaults.connectsAtOnce(),
                        defaults.idleClose(),
                        new PhaseTimeouts(limit, limit, limit, limit),
                        Duration.ofSeconds(2),
                        3),
                // some cases take twice the limit; the rest is a margin for a busy machine
                Duration.ofSeconds(40));
    }

    @Test
    void aSilentPeerIsNoticedWithinHalfAMinute() throws Exception {
        assertAllAreNoticed(SshSettings.DEFAULTS, Duration.ofSeconds(30));
    }

    private void assertAllAreNoticed(SshSettings settings, Duration within) throws Exception {
        runner = new SshCommandRunner(servers::find, settings);
        Map<Silence, CompletableFuture<Noticed>> running = new EnumMap<>(Silence.class);
        for (Silence silence : Silence.values()) {
            running.put(
                    silence,
                    CompletableFuture.supplyAsync(() -> noticed(silence), threads)
                            .orTimeout(within.multipliedBy(3).toSeconds(), TimeUnit.SECONDS));
        }

        running.forEach((silence, noticed) -> {
            Noticed seen = noticed.join();
            System.out.printf(
                    Locale.ROOT, "%-22s %5.1f s  %s%n", silence, seen.after().toMillis() / 1e3, seen.result());
            assertThat(seen.after()).as("%s: %s", silence, seen.result()).isLessThan(within);
            assertThat(seen.result())
                    .as("%s", silence)
                    .isInstanceOf(silence.sent ? ConnectionLost.class : NotStarted.class);
        });
        wires.values().forEach(Wire::fix);
        for (Silence silence : running.keySet()) {
            if (silence != Silence.BEFORE_CONNECT) {
                assertThat(runner.run(target(silence), Command.readOnly("again", "echo again", PATIENT)))
                        .as("%s, afterwards", silence)
                        .isInstanceOf(Exited.class);
                assertThat(runner.stop(target(silence), silence.node()))
                        .as("%s, ended", silence)
                        .isEqualTo(new Exited(0, Output.of("0\n"), Output.EMPTY));
            }
        }
    }

    private Noticed noticed(Silence silence) {
        try {
            return silence == Silence.BEFORE_CONNECT ? unanswered(silence) : behindAWire(silence);
        } catch (IOException e) {
            throw new AssertionError(silence.toString(), e);
        }
    }

    /** The kernel silently ignores connections to a listener whose queue is full. */
    private Noticed unanswered(Silence silence) throws IOException {
        ServerSocket full = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        open.add(full);
        for (int i = 0; i < 4; i++) {
            Socket filling = new Socket();
            open.add(filling);
            threads.execute(() -> {
                try {
                    filling.connect(full.getLocalSocketAddress());
                } catch (IOException closed) {
                    // the socket is closed at the end of the test
                }
            });
        }
        servers.putBehind(silence.node(), full.getLocalPort(), server);
        await().pollDelay(Duration.ofMillis(200)).until(() -> true);
        return probe(silence);
    }

    private Noticed behindAWire(Silence silence) throws IOException {
        Wire wire = new Wire(server.port());
        wires.put(silence.node(), wire);
        servers.putBehind(silence.node(), wire.port(), server);
        return switch (silence) {
            case BEFORE_CONNECT -> throw new IllegalArgumentException(silence + " has no wire");
            case AFTER_CONNECT -> {
                wire.meets(Trouble.BLACK_HOLE);
                yield probe(silence);
            }
            case IN_KEY_EXCHANGE -> {
                wire.meets(Trouble.BLACK_HOLE, Wire.Phase.KEY_EXCHANGE);
                yield probe(silence);
            }
            case IN_LOGIN -> {
                wire.meets(Trouble.BLACK_HOLE, Wire.Phase.LOGIN);
                yield probe(silence);
            }
            case BETWEEN_COMMANDS -> {
                connect(silence);
                wire.meets(Trouble.BLACK_HOLE);
                yield probe(silence);
            }
            case AT_THE_JUMP_HOST -> {
                servers.put(
                        silence.node(),
                        server.port(),
                        servers.identityFile(),
                        Optional.of(new JumpHost("jumper", "127.0.0.1", wire.port())));
                connect(silence);
                wire.meets(Trouble.BLACK_HOLE);
                yield probe(silence);
            }
            case IN_A_LONG_READ ->
                silentOncePrinted(silence, Command.readOnly(silence.node(), "echo begun; sleep 170.111", PATIENT));
            case IN_A_LONG_ACT -> silentOncePrinted(silence, Command.change(silence.node(), "sleep 170.222", PATIENT));
            case WHILE_IT_IS_SENT_MUCH -> sentMuch(silence, wire);
        };
    }

    /** Uses several commands, because the SSH window of one is too small to fill the socket buffers. */
    private Noticed sentMuch(Silence silence, Wire wire) {
        int commands = 6;
        AtomicInteger begun = new AtomicInteger();
        server.told.put(silence.node(), moment -> {
            if (moment == Moment.PRINTED && begun.incrementAndGet() == commands) {
                wire.meets(Trouble.DEAF);
            }
        });
        String much = "x".repeat(16 * 1024 * 1024);
        List<CompletableFuture<Noticed>> all = new ArrayList<>();
        for (int i = 0; i < commands; i++) {
            String line = "echo begun; cat > /dev/null; sleep 170.333";
            Command command =
                    Command.readOnly(silence.node() + i, line, PATIENT).withInput(much);
            all.add(CompletableFuture.supplyAsync(() -> run(silence, command), threads));
        }
        return all.stream()
                .map(CompletableFuture::join)
                .reduce((one, other) -> one.after().compareTo(other.after()) > 0 ? one : other)
                .orElseThrow();
    }

    private Noticed silentOncePrinted(Silence silence, Command command) {
        CompletableFuture<Long> silent = new CompletableFuture<>();
        server.told.put(silence.node(), moment -> {
            if (moment == Moment.PRINTED && !silent.isDone()) {
                wires.get(silence.node()).meets(Trouble.BLACK_HOLE);
                silent.complete(System.nanoTime());
            }
        });
        CommandResult result = runner.run(target(silence), command);
        return new Noticed(result, Duration.ofNanos(System.nanoTime() - silent.join()));
    }

    private void connect(Silence silence) {
        assertThat(runner.run(target(silence), Command.readOnly("connect", "true", PATIENT)))
                .isInstanceOf(Exited.class);
        await().atMost(30, TimeUnit.SECONDS).until(() -> server.channels(silence.node()) == 0);
    }

    private Noticed run(Silence silence, Command command) {
        long begin = System.nanoTime();
        CommandResult result = runner.run(target(silence), command);
        return new Noticed(result, Duration.ofNanos(System.nanoTime() - begin));
    }

    private static Target target(Silence silence) {
        return SshServerFixture.target(silence.node());
    }

    private Noticed probe(Silence silence) {
        return run(silence, Command.readOnly(silence.node(), "true", PATIENT));
    }
}
