package io.quiesce.steps.machines;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.quiesce.core.command.CommandResult;
import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.FanOut;
import io.quiesce.core.command.NodePresence;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Bmc;
import io.quiesce.inventory.Bmc.Redfish;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.RedfishLogin;
import io.quiesce.inventory.SecretSource;
import io.quiesce.inventory.SshAccess;
import io.quiesce.remote.power.PowerDrivers;
import io.quiesce.remote.power.PowerState;
import io.quiesce.remote.power.PoweredRunner;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.steps.support.PresenceProbe;
import io.quiesce.steps.support.Sighting;
import io.quiesce.support.SshLogins;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PresenceProbeTest {

    private static final Target PLAIN = new Target("ovs", "plain");
    private static final Target GUARDED = new Target("ovs", "guarded");

    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final AtomicInteger powerReads = new AtomicInteger();
    private HttpServer bmc;
    private PowerDrivers controls;
    private Inventory inventory;
    private PresenceProbe presenceProbe;
    private final Map<Target, NodePresence> told = new ConcurrentHashMap<>();

    @BeforeEach
    void aNodeWithAPowerControlThatSaysOnAndOneWithout() throws IOException {
        bmc = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        bmc.createContext("/redfish/v1/Systems/1", exchange -> {
            powerReads.incrementAndGet();
            byte[] body = "{\"PowerState\": \"On\"}".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        bmc.start();
        Bmc redfish = new Redfish(
                URI.create("http://127.0.0.1:" + bmc.getAddress().getPort()),
                "admin",
                new SecretSource.SecretVariable("BMC"),
                Optional.of("1"),
                Optional.empty(),
                RedfishLogin.BASIC);
        inventory = new Inventory(List.of(new Cluster(
                "ovs",
                OpenVStorage.STACK,
                List.of(node(PLAIN, Optional.empty()), node(GUARDED, Optional.of(redfish))),
                List.of())));
        controls = new PowerDrivers(Map.of("BMC", "s3cret"), (host, like, command) -> null, () -> true);
        presenceProbe = new PresenceProbe(new FanOut(threads, 4), inventory, told::put);
    }

    @AfterEach
    void stop() {
        bmc.stop(0);
        threads.shutdownNow();
    }

    @Test
    void asksThePowerControlOfANodeWhosePortIsClosed() {
        ScriptedCommandRunner nodes = new ScriptedCommandRunner().when("true").isNotStarted(Reason.REFUSED);

        Map<Target, Sighting> seen =
                presenceProbe.ask(List.of(PLAIN, GUARDED), new PoweredRunner(nodes, inventory, controls));

        assertThat(seen.get(PLAIN).power()).isEmpty();
        assertThat(seen.get(PLAIN).isDown()).isTrue();
        assertThat(seen.get(GUARDED).power()).contains(new PowerState.On());
        assertThat(seen.get(GUARDED).isDown()).isFalse();
        assertThat(told).isEqualTo(Map.of(PLAIN, NodePresence.DOWN, GUARDED, NodePresence.UP));
    }

    @Test
    void leavesThePowerControlAloneWhileTheNodeAnswers() {
        ScriptedCommandRunner nodes = new ScriptedCommandRunner().when("true").prints("");

        Map<Target, Sighting> seen = presenceProbe.ask(List.of(GUARDED), new PoweredRunner(nodes, inventory, controls));

        assertThat(seen.get(GUARDED).isDown()).isFalse();
        assertThat(powerReads).hasValue(0);
    }

    @Test
    void aNodeThatMissesOneProbeIsNotSilent() {
        CommandResult silence = new NotStarted(Reason.UNREACHABLE, "no route");
        ScriptedCommandRunner nodes = new ScriptedCommandRunner()
                .when("plain", "true")
                .answers(silence, new Exited(0, Output.EMPTY, Output.EMPTY))
                .when("guarded", "true")
                .answers(silence);

        assertThat(presenceProbe.silentNodes(List.of(PLAIN, GUARDED), new PoweredRunner(nodes, inventory, controls)))
                .containsOnlyKeys(GUARDED);
        assertThat(presenceProbe.silentNodes(List.of(), nodes)).isEmpty();
    }

    private static Node node(Target target, Optional<Bmc> power) {
        SshAccess ssh = SshLogins.withKey(
                "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(1), Optional.empty(), false);
        return new Node(target.node(), "127.0.0.1", 22, Set.of(OpenVStorage.EXTRA), ssh, power);
    }
}
