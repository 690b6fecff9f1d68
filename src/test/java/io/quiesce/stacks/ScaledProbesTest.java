package io.quiesce.stacks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;

import io.quiesce.core.command.Command;
import io.quiesce.core.command.CommandResult.TimedOut;
import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Output;
import io.quiesce.core.command.ProbeTimeouts;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.ScriptedCommandRunner;
import io.quiesce.core.command.Target;
import io.quiesce.remote.hosts.Patch;
import io.quiesce.remote.hosts.RebootNeed;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.health.Versions;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.RabbitMq;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.stacks.vxvm.probes.MemberProbe;
import io.quiesce.stacks.vxvm.probes.OpenVolumes;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The probes of each stack follow {@code quiesce.probe.timeout}. */
class ScaledProbesTest {

    private static final Target NODE = new Target("cluster", "node");
    private static final Pattern LIMIT = Pattern.compile("(?:KILL |limit=)(\\d+)");

    private interface Probe extends Function<CommandRunner, Reading<?>> {}

    static List<Named<Probe>> probes() {
        return List.of(
                named("node", runner -> new NodeProbe(runner, Clock.systemUTC()).read(NODE)),
                named("health", runner -> new NodeExaminer(runner, Clock.systemUTC()).basics(NODE, List.of())),
                named("broker", runner -> new RabbitMq(runner).status(NODE)),
                named("queues", runner -> new Queues(runner).sample(NODE)),
                named("guests", runner -> new VirtualMachines(runner).list(NODE)),
                named("versions", runner -> new Versions(runner).read(NODE)),
                named("member", runner -> new MemberProbe(runner).read(NODE)),
                named("open volumes", runner -> new OpenVolumes(runner).read(NODE, group -> false)),
                named("packages", runner -> Patch.installed(NODE, List.of("ceph*"), runner)),
                named("reboot", runner -> RebootNeed.ask(NODE, "test -e /run/reboot-required", runner)));
    }

    private static ScriptedCommandRunner hungNode() {
        return new ScriptedCommandRunner()
                .when(".*")
                .answers(new TimedOut(Duration.ofMinutes(1), Output.EMPTY, Output.EMPTY, 0));
    }

    /** Returns the deadline and the limits in the script, in seconds. */
    private static List<Long> limits(Probe probe, ProbeTimeouts timeouts) {
        ScriptedCommandRunner node = hungNode();
        assertThat(probe.apply(node.withProbeTimeouts(timeouts).sendingThrough(node::run))
                        .asOptional())
                .isEmpty();
        Command sent = node.asked().get(0).command();
        Stream<Long> inScript = LIMIT.matcher(sent.line()).results().map(limit -> Long.valueOf(limit.group(1)));
        return Stream.concat(Stream.of(sent.deadline().toSeconds()), inScript).toList();
    }

    @ParameterizedTest
    @MethodSource("probes")
    void tripledSettingsTripleEveryLimit(Probe probe) {
        List<Long> tripled = limits(probe, ProbeTimeouts.DEFAULTS).stream()
                .map(limit -> 3 * limit)
                .toList();

        assertThat(limits(probe, new ProbeTimeouts(Duration.ofSeconds(90), Duration.ofMinutes(15))))
                .isEqualTo(tripled);
    }

    @ParameterizedTest
    @MethodSource("probes")
    void aTimeoutNamesTheSetting(Probe probe) {
        assertThat(((Reading.NotRead<?>) probe.apply(hungNode())).why()).contains("quiesce.probe.timeout");
    }
}
