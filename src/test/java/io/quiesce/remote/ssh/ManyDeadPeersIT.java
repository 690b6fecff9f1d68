package io.quiesce.remote.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.Target;
import io.quiesce.remote.ssh.SshServerFixture.Server;
import io.quiesce.remote.ssh.SshSettings.PhaseTimeouts;
import io.quiesce.support.Part;
import io.quiesce.support.wire.Wire;
import io.quiesce.support.wire.Wire.Trouble;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Many nodes are behind a black hole, and few can be connected to at the same time. */
@Tag(Part.SSH)
final class ManyDeadPeersIT {

    private static final int DEAD = 40;
    private static final int CONNECTS_AT_ONCE = 4;
    private static final Duration SILENCE = Duration.ofSeconds(5);

    @TempDir
    Path directory;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final FanOut fanOut = new FanOut(threads, DEAD);
    private final List<Wire> wires = new ArrayList<>();
    private final List<Target> dead = new ArrayList<>();
    private SshServerFixture servers;
    private Server server;
    private SshCommandRunner runner;

    @BeforeEach
    void start() throws Exception {
        servers = new SshServerFixture(directory);
        server = servers.start("healthy");
        SshSettings defaults = SshSettings.DEFAULTS;
        runner = new SshCommandRunner(
                servers::find,
                new SshSettings(
                        defaults.outputCapBytes(),
                        CONNECTS_AT_ONCE,
                        Duration.ofMinutes(5),
                        new PhaseTimeouts(SILENCE, SILENCE, SILENCE, SILENCE),
                        defaults.keepAliveInterval(),
                        defaults.keepAliveCount()));
        for (int i = 0; i < DEAD; i++) {
            Wire wire = new Wire(server.port());
            wires.add(wire);
            servers.putBehind("dead-" + i, wire.port(), server);
            dead.add(SshServerFixture.target("dead-" + i));
        }
    }

    @AfterEach
    void stop() throws IOException {
        threads.shutdownNow();
        runner.close();
        servers.close();
        for (Wire wire : wires) {
            wire.close();
        }
    }

    private CommandResult read(Target target) {
        return runner.run(target, Command.readOnly("many", "echo here", Duration.ofMinutes(2)));
    }

    /** sshj names its threads after the peer. Other tests of this JVM may still have connections, to other ports. */
    private long threadsOfConnections() {
        List<String> peers = Stream.concat(
                        Stream.of(server.port()), wires.stream().map(Wire::port))
                .map(port -> ":" + port + "-")
                .toList();
        return Thread.getAllStackTraces().keySet().stream()
                .map(Thread::getName)
                .filter(name -> name.startsWith("sshj-") && peers.stream().anyMatch(name::contains))
                .count();
    }

    @Test
    void deadPeersTimeOutWithoutBlockingOthersOrLeaking() {
        wires.forEach(wire -> wire.meets(Trouble.BLACK_HOLE));
        long begin = System.nanoTime();

        CompletableFuture<Map<Target, CommandResult>> silent =
                CompletableFuture.supplyAsync(() -> fanOut.runOnEach(dead, this::read), threads);
        await().atMost(30, TimeUnit.SECONDS)
                .until(() -> wires.stream().mapToInt(Wire::connections).sum() >= CONNECTS_AT_ONCE);
        CommandResult healthy = read(SshServerFixture.target("healthy"));
        Duration healthyAfter = Duration.ofNanos(System.nanoTime() - begin);
        Map<Target, CommandResult> results = silent.join();
        Duration allAfter = Duration.ofNanos(System.nanoTime() - begin);

        assertThat(healthy).isInstanceOf(Exited.class);
        assertThat(results)
                .hasSize(DEAD)
                .allSatisfy((target, result) -> assertThat(result).isInstanceOf(NotStarted.class));
        // connecting to all, four at a time, would take ten times SILENCE
        assertThat(healthyAfter).isLessThan(SILENCE.multipliedBy(6));
        assertThat(allAfter).isLessThan(SILENCE.multipliedBy(8));

        wires.forEach(Wire::fix);
        await().atMost(30, TimeUnit.SECONDS).until(() -> threadsOfConnections() <= threadsPerConnection());
        assertThat(fanOut.runOnEach(dead, this::read).values())
                .allSatisfy(result -> assertThat(result).isInstanceOf(Exited.class));
        assertThat(threadsOfConnections()).isEqualTo((DEAD + 1) * threadsPerConnection());
    }

    /** The reader thread and the keep-alive thread of sshj. */
    private static long threadsPerConnection() {
        return 2;
    }
}
