package io.quiesce.remote.ssh;

import static org.awaitility.Awaitility.await;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.WireContract;
import io.quiesce.remote.ssh.SshServerFixture.Moment;
import io.quiesce.remote.ssh.SshServerFixture.Server;
import io.quiesce.remote.ssh.SshSettings.PhaseTimeouts;
import io.quiesce.support.Part;
import io.quiesce.support.wire.Wire;
import io.quiesce.support.wire.Wire.Trouble;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/**
 * The wire recognises the early phases itself. In the encrypted phases the server reports a command's progress and
 * waits until the fault is injected. Counting packets would depend on the SSH implementations.
 */
@Tag(Part.STORIES)
final class SshWireIT extends WireContract {

    private final Map<String, Wire> wires = new ConcurrentHashMap<>();
    private final SshServerFixture servers;
    private final Server server;
    private final SshCommandRunner runner;

    SshWireIT(@TempDir Path directory) throws Exception {
        servers = new SshServerFixture(directory);
        server = servers.start("server");
        SshSettings defaults = SshSettings.DEFAULTS;
        runner = new SshCommandRunner(
                servers::find,
                new SshSettings(
                        defaults.outputCapBytes(),
                        defaults.connectsAtOnce(),
                        defaults.idleClose(),
                        new PhaseTimeouts(
                                Duration.ofSeconds(10),
                                Duration.ofSeconds(10),
                                Duration.ofSeconds(10),
                                Duration.ofSeconds(10)),
                        Duration.ofSeconds(5),
                        1));
    }

    @AfterAll
    void close() throws IOException {
        runner.close();
        servers.close();
        for (Wire wire : wires.values()) {
            wire.close();
        }
    }

    @Override
    protected CommandRunner runner() {
        return runner;
    }

    @Override
    protected Target node(Case one) throws IOException {
        Wire wire = new Wire(server.port());
        wires.put(one.node(), wire);
        servers.putBehind(one.node(), wire.port(), server);
        return SshServerFixture.target(one.node());
    }

    private Wire wire(Case one) {
        return wires.get(one.node());
    }

    @Override
    protected void prepare(Case one) {
        Wire wire = wire(one);
        Trouble trouble = one.trouble();
        switch (one.phase()) {
            case CONNECT -> wire.meets(trouble, Wire.Phase.CONNECT);
            case KEY_EXCHANGE -> wire.meets(trouble, Wire.Phase.KEY_EXCHANGE);
            case LOGIN -> wire.meets(trouble, Wire.Phase.LOGIN);
            case REQUEST -> {
                connect(one);
                once(one, Moment.OPENING, () -> wire.meetsWhenNextIsSent(trouble));
            }
            case EXEC -> once(one, Moment.ARRIVED, () -> wire.meets(trouble));
            case OUTPUT -> once(one, Moment.HALF_PRINTED, () -> wire.meets(trouble));
            case EXIT -> once(one, Moment.ENDED, () -> wire.meets(trouble));
        }
    }

    /** Logs in beforehand, so the next data after a channel opens is the request and not part of a login. */
    private void connect(Case one) {
        runner.run(SshServerFixture.target(one.node()), Command.readOnly("connect", "true", Duration.ofSeconds(60)));
        await().atMost(30, TimeUnit.SECONDS).until(() -> server.channels(one.node()) == 0);
    }

    private void once(Case one, Moment moment, Runnable then) {
        server.told.put(one.node(), now -> {
            if (now == moment) {
                server.told.remove(one.node());
                then.run();
            }
        });
    }

    @Override
    protected void fix(Case one) {
        server.told.remove(one.node());
        wire(one).fix();
    }

    @Override
    protected boolean hasArrived(Command command) {
        return server.received.stream().anyMatch(line -> line.contains(command.id()));
    }

    @Override
    protected String lineWithEffect(Case one) {
        return "echo done >> " + one.node() + ".effects";
    }

    @Override
    protected int effects(Case one) throws IOException {
        Path effects = server.home.resolve(one.node() + ".effects");
        return Files.exists(effects) ? Files.readAllLines(effects).size() : 0;
    }
}
