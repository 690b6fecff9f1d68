package io.quiesce.stacks.openvstorage;

import static io.quiesce.stacks.openvstorage.ScriptedRunner.answering;
import static io.quiesce.stacks.openvstorage.ScriptedRunner.exited;
import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandRunner;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.Noise;
import io.quiesce.stacks.openvstorage.health.NodeExaminer;
import io.quiesce.stacks.openvstorage.health.Versions;
import io.quiesce.stacks.openvstorage.node.Arakoon;
import io.quiesce.stacks.openvstorage.node.ExpectedServices;
import io.quiesce.stacks.openvstorage.node.Fixtures;
import io.quiesce.stacks.openvstorage.node.FrameworkConfiguration;
import io.quiesce.stacks.openvstorage.node.FrameworkProbe;
import io.quiesce.stacks.openvstorage.node.NodeFacts;
import io.quiesce.stacks.openvstorage.node.NodeProbe;
import io.quiesce.stacks.openvstorage.node.Queues;
import io.quiesce.stacks.openvstorage.node.RabbitMq;
import io.quiesce.stacks.openvstorage.node.Repair;
import io.quiesce.stacks.openvstorage.node.ServiceStarter;
import io.quiesce.stacks.openvstorage.node.ServiceUnit;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.VirtualMachines;
import io.quiesce.stacks.openvstorage.volumes.VPoolAccess;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbe;
import io.quiesce.stacks.openvstorage.volumes.Volumes;
import io.quiesce.stacks.vxvm.probes.Framed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Noise changes no probe's answer. Output that is cut off, or garbled where it decides, gives no answer. */
class ProbePropertiesTest {

    private static final Target M1 = Fixtures.at("m1");
    private static final VPool POOL = new VPool("pool1", "/mnt/pool1", "/conf/pool1.json");
    private static final Clock CLOCK = Clock.fixed(Instant.ofEpochSecond(1000), ZoneOffset.UTC);
    private static final NodeFacts MASTER =
            Fixtures.node("M1").services("ovs-arakoon-ovsdb").build();
    private static final Pattern SECTION =
            Pattern.compile("(@(?:cluster|domain|disk) \\d+\n.*\n|@(?!end).*\n)((?:\\|.*\n)*)");
    private static final String VOLUMES = """
            {"pool":"read","vpool":"pool1"}
            {"owner":"pool1M1","state":"flushed","volume":"a","vpool":"pool1"}
            {"owner":"pool1M1","state":"pending","volume":"b","vpool":"pool1"}
            {"end": 3}
            """;

    /**
     * @param decisive pieces of the output without which there must be no answer
     * @param end the last piece that the answer needs; empty if only the exit code shows the end
     */
    private record Probe(
            String name, String output, Function<CommandRunner, Optional<?>> entry, String end, List<String> decisive) {

        Optional<?> read(int code, String text) {
            try {
                return entry.apply(answering(exited(code, text, "")));
            } catch (UnreadableOutputException refused) {
                return Optional.empty();
            }
        }

        @Override
        public String toString() {
            return name;
        }
    }

    private static Probe framed(
            String name, Framed output, Function<CommandRunner, Optional<?>> entry, String... decisive) {
        return new Probe(name, output.text(), entry, "@end 0", List.of(decisive));
    }

    private static Probe rabbit(String name, String output, String end, String... decisive) {
        return new Probe(name, output, runner -> new RabbitMq(runner).status(M1).asOptional(), end, List.of(decisive));
    }

    private static String recorded(String name) {
        return RecordedOutputs.text(name + ".stdout");
    }

    private static Framed node(String units) {
        return new Framed()
                .part("clock", "1000.5")
                .part("id", "M1")
                .part("os-id", "feed")
                .part("hostname", "m1")
                .part("init", "systemd")
                .part("files", "{\"core\":\n{\"nodetype\": \"EXTRA\"}}")
                .part("store", 1, "No such file or directory")
                .part("services", units)
                .part("root", "/dev/sda1 100 16 84 16% /")
                .part("up", "86400.00 3.00");
    }

    private static Framed guests() {
        String info = recorded("virsh-dominfo");
        return new Framed().part("nfs", "0700000A:0801").part("list", "web01").part("domain", "web01\n" + info);
    }

    static Stream<Probe> probes() {
        return Stream.of(nodeProbes(), rabbitProbes(), storageProbes()).flatMap(Function.identity());
    }

    private static Stream<Probe> nodeProbes() {
        String units = "ovs-workers|active|7\novs-volumedriver_pool1|failed|0";
        Function<CommandRunner, Optional<?>> facts =
                runner -> new NodeProbe(runner, CLOCK).read(M1).asOptional();
        return Stream.of(
                framed("node with files", node(units), facts, "systemd", "EXTRA", "|failed|"),
                framed(
                        "node with a store",
                        node(units).part("store", "[global]").part("type", "\"MASTER\""),
                        facts,
                        "MASTER"),
                framed(
                        "daemons and disks",
                        node(units)
                                .part("daemon 1", recorded("sysd-service-memcached-status-running"))
                                .part("daemon 2", recorded("sysv-nginx-status-running"))
                                .part("disks", "a1")
                                .part("disk", "a1\n/mnt/alba-asd/a1 is a mountpoint"),
                        runner -> new NodeExaminer(runner, CLOCK)
                                .basics(M1, List.of())
                                .asOptional()
                                .filter(basics ->
                                        basics.daemons().values().stream().allMatch(Reading.Read.class::isInstance)),
                        "Active: active",
                        "is running"),
                framed(
                        "status before a repair",
                        new Framed().part("status", "ovs-workers start/running, process 7"),
                        runner -> new ServiceStarter(runner)
                                .repair(Repair.start(M1, "ovs-workers"))
                                .asOptional(),
                        "start/running"),
                framed(
                        "members of Arakoon",
                        new Framed().part("cluster", "ovsdb\n[global]\ncluster = M1,M2\n[M1]\nip = 10.0.0.1"),
                        runner -> Optional.of(new FrameworkProbe(runner)
                                        .read(M1, MASTER)
                                        .framework())
                                .filter(FrameworkConfiguration::isKnown),
                        ",M2",
                        "[global]"),
                framed(
                        "state of Arakoon",
                        new Framed().part("member", "Slave_steady_state"),
                        runner -> new Arakoon(runner)
                                .members(M1, MASTER)
                                .asOptional()
                                .filter(members -> members.get("ovsdb").isInSync()),
                        "steady"),
                framed(
                        "versions",
                        new Framed()
                                .part("kernel", "4.4.0")
                                .part("system", "NAME=Ubuntu")
                                .part("packages", "alba 1.3"),
                        runner -> new Versions(runner).read(M1).asOptional(),
                        "@packages"));
    }

    private static Stream<Probe> rabbitProbes() {
        return Stream.of(
                rabbit(
                        "RabbitMQ as JSON",
                        recorded("rabbit-cluster_status-partitioned-json"),
                        "}",
                        "running_nodes",
                        "partitions"),
                rabbit(
                        "RabbitMQ as text",
                        recorded("rabbit-cluster_status-partitioned"),
                        "node1 cannot communicate with r",
                        "Network Partitions",
                        "cannot communicate",
                        "rabbit@"),
                rabbit(
                        "RabbitMQ as a term",
                        "[{nodes,[{disc,[rabbit@a,rabbit@b]}]},\n {running_nodes,[rabbit@a]},\n {partitions,[]}]\n",
                        "]",
                        "partitions",
                        "@b"),
                new Probe(
                        "queues",
                        "ovs_generic\t12\nvolumerouter\t0\n",
                        runner -> new Queues(runner).sample(M1).asOptional(),
                        "",
                        List.of("12", "\t")));
    }

    private static Stream<Probe> storageProbes() {
        Framed written = new Framed();
        List.of("mount", "truncate", "touch", "write", "still", "remove", "left")
                .forEach(step -> written.part(step, ""));
        return Stream.of(
                framed(
                        "guests",
                        guests(),
                        runner -> new VirtualMachines(runner)
                                .list(M1)
                                .asOptional()
                                .filter(listing ->
                                        listing.nfsClients().asOptional().isPresent()),
                        "running",
                        "State",
                        "Name",
                        "0700000A"),
                new Probe(
                        "stop of a guest",
                        "asked\n",
                        runner -> new VirtualMachines(runner)
                                .askToStop(M1, "web01")
                                .asOptional(),
                        "asked",
                        List.of("asked")),
                new Probe(
                        "start of a guest",
                        "tried 0\nrunning\nDomain web01 started\n",
                        runner -> new VirtualMachines(runner).start(M1, "web01").asOptional(),
                        "running",
                        List.of("tried", "running")),
                framed(
                        "test of a vPool",
                        written,
                        runner -> new VPoolProbe(runner).probe(M1, POOL, "r1").asOptional(),
                        "@write 0"),
                new Probe(
                        "volumes",
                        VOLUMES,
                        runner -> new Volumes(runner)
                                .list(M1, List.of(VPoolAccess.of(POOL, "M1")))
                                .asOptional(),
                        "}",
                        List.of("pending", "{\"owner\"", "volume")));
    }

    @ParameterizedTest
    @MethodSource("probes")
    void noiseChangesNoAnswer(Probe probe) {
        Optional<?> clean = probe.read(0, probe.output());
        assertThat(clean).isPresent();

        for (int seed = 0; seed < Noise.SEEDS; seed++) {
            String noisy = withNoise(probe.output(), new Random(seed));
            assertThat(probe.read(0, noisy)).as("seed %d:%n%s", seed, noisy).isEqualTo(clean);
        }
    }

    /** Each program of a script has its own noise, which the script frames like any other output. */
    private static String withNoise(String output, Random random) {
        if (!output.startsWith("@")) {
            return Noise.add(output, random, Noise.FILLERS, Noise.BANNERS);
        }
        return SECTION.matcher(output).replaceAll(section -> {
            String noisy = Noise.add(section.group(2).replaceAll("(?m)^\\|", ""), random, Noise.FILLERS, Noise.BANNERS);
            return Matcher.quoteReplacement(section.group(1) + noisy.replaceAll("(?m)^", "|"));
        });
    }

    @ParameterizedTest
    @MethodSource("probes")
    void outputWithoutItsEndIsNoAnswer(Probe probe) {
        boolean endsByExitCode = probe.end().isEmpty();
        int needed = probe.output().lastIndexOf(probe.end()) + probe.end().length();

        for (int length = 0; length < needed; length++) {
            String cut = probe.output().substring(0, length);
            assertThat(probe.read(endsByExitCode ? 137 : 0, cut)).as(cut).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("probes")
    void aGarbledFactIsNoAnswer(Probe probe) {
        for (int seed = 0; seed < Noise.SEEDS; seed++) {
            Random random = new Random(seed);
            String fact = probe.decisive().get(seed % probe.decisive().size());
            String garbage = "?%!\uFFFD".charAt(random.nextInt(4)) + Integer.toString(random.nextInt(100_000), 36);
            String garbled = withNoise(probe.output().replace(fact, garbage), random);
            assertThat(probe.read(0, garbled)).as("seed %d:%n%s", seed, garbled).isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("probes")
    void furtherFieldsChangeNoAnswer(Probe probe) {
        String wider = probe.output()
                .replace("|active|7", "|active|7|enabled")
                .replace("steady_state", "steady_state i=7")
                .replace("M1,M2", "M1,M2 ; two")
                .replace("|State:", "|Messages: tainted\n|State:")
                .replace("{\"owner\"", "{\"new\":1,\"owner\"")
                .replace("\"running_nodes\"", "\"new\":1,\"running_nodes\"")
                .replace("{partitions", "{new,[1]},{partitions")
                .replace("@end", "@new 0\n|1\n@end");

        assertThat(probe.read(0, wider)).isEqualTo(probe.read(0, probe.output()));
    }

    @Test
    void unreadableNfsClientsHideNoGuest() {
        MachineListing listing = new VirtualMachines(guests().part("nfs", "odd").runner())
                .list(M1)
                .orElseThrow();

        assertThat(listing.machines()).hasSize(1);
        assertThat(Fixtures.whyNotRead(listing.nfsClients())).contains("odd");
    }

    @Test
    void aListedGuestWithoutItsFactsIsNotTakenForGone() {
        VirtualMachines machines =
                new VirtualMachines(guests().part("list", "web01\ndb01").runner());

        assertThat(Fixtures.whyNotRead(Reading.readable(() -> machines.list(M1))))
                .contains("db01");
    }

    /** The scrub proxy is from issue 2306 of openvstorage/framework. Its release 2.6 installs no proxy for S3. */
    @ParameterizedTest
    @ValueSource(strings = {"scrub-proxy", "vpool-without-alba"})
    void allExpectedServicesRunOnAHealthyNode(String sample) throws IOException {
        String units = Files.readString(Path.of("src/test/resources/openvstorage/units", sample + ".txt"));

        NodeFacts facts = new NodeProbe(node(units).runner(), CLOCK).read(M1).orElseThrow();

        assertThat(ExpectedServices.listFor(facts, List.of("pool1"), Set.of(), FrameworkConfiguration.UNKNOWN))
                .isNotEmpty()
                .allMatch(facts::runs);
    }

    @Test
    void aNumberedScrubProxyIsIgnoredButNotTheProxyOfAVPoolCalledScrub() {
        Framed output = node("ovs-albaproxy_pool1_m1_f00d_scrub_1|failed|0\novs-albaproxy_scrub_0|failed|0");

        assertThat(new NodeProbe(output.runner(), CLOCK).read(M1).orElseThrow().services())
                .map(ServiceUnit::name)
                .containsExactly("ovs-albaproxy_scrub_0");
    }
}
