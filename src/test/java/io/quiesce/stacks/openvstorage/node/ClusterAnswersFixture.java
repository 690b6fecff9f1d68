package io.quiesce.stacks.openvstorage.node;

import static io.quiesce.stacks.openvstorage.node.Fixtures.at;
import static io.quiesce.stacks.openvstorage.node.Fixtures.read;
import static io.quiesce.stacks.openvstorage.node.Fixtures.seen;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Role;
import io.quiesce.stacks.openvstorage.health.ClusterAnswers;
import io.quiesce.stacks.openvstorage.health.Diagnosis;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.health.Problem;
import io.quiesce.stacks.openvstorage.health.QueueProblems;
import io.quiesce.stacks.openvstorage.node.Fixtures.NodeBuilder;
import io.quiesce.stacks.openvstorage.node.ServiceStatus.ServiceState;
import io.quiesce.stacks.openvstorage.volumes.VPoolProbeOutcome;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A healthy cluster of three masters, two extras and two backend nodes, of which a test changes one thing. */
public final class ClusterAnswersFixture {

    public static final List<String> MASTERS = List.of("m1", "m2", "m3");
    static final List<String> EXTRAS = List.of("e1", "e2");

    public final Map<String, NodeBuilder> nodes = new LinkedHashMap<>();
    final Map<String, NodeAnswers> silent = new HashMap<>();
    public final Map<String, Map<String, Reading<ServiceStatus>>> daemons = new HashMap<>();
    public final Map<String, Map<String, MountStatus>> disks = new HashMap<>();
    public final Map<String, Reading<RabbitState>> rabbit = new HashMap<>();
    public final Map<String, Reading<Map<String, MemberState>>> arakoon = new HashMap<>();
    public final Map<String, Reading<VolumeReport>> volumes = new HashMap<>();
    public final Map<Target, Map<String, Reading<VPoolProbeOutcome>>> probes = new HashMap<>();
    public final Map<String, Long> queues = new TreeMap<>();
    public Optional<QueueSample> later = Optional.empty();
    public Duration apart = QueueProblems.GROWS_FOR;
    public Optional<Reading<QueueSample>> listing = Optional.empty();

    public ClusterAnswersFixture() {
        for (String name : MASTERS) {
            framework(name, OpenVStorage.MASTER)
                    .services(
                            "ovs-scheduled-tasks",
                            "ovs-webapp-api",
                            "ovs-snmp",
                            "ovs-arakoon-ovsdb",
                            "ovs-arakoon-voldrv");
            rabbit.put(name, read(together(MASTERS)));
            arakoon.put(name, read(Map.of("ovsdb", Fixtures.led(name, "m1"), "voldrv", Fixtures.led(name, "m2"))));
        }
        EXTRAS.forEach(name -> framework(name, OpenVStorage.EXTRA));
        for (String name : List.of("b1", "b2")) {
            nodes.put(
                    name,
                    Fixtures.node("id-" + name)
                            .role(OpenVStorage.BACKEND)
                            .services("alba-asdmanager", "alba-asd-" + name));
            nodes.get(name).vpools = Map.of("vp1", MountStatus.NOT_MOUNTED, "vp2", MountStatus.NOT_MOUNTED);
            disks.put(name, Map.of(name, MountStatus.MOUNTED));
        }
        queues.put("ovs_generic", 0L);
        queues.put("volumerouter", 0L);
    }

    private NodeBuilder framework(String name, Role role) {
        NodeBuilder node = Fixtures.node("id-" + name).role(role);
        nodes.put(name, node);
        volumes.put(name, read(seen()));
        daemons.put(name, new HashMap<>());
        Daemons.NAMES.forEach(d -> daemon(name, d, ServiceState.RUNNING));
        queues.put("celery@" + name + ".celery.pidbox", 0L);
        queues.put("ovs_id-" + name, 0L);
        node.services(
                "ovs-watcher-framework",
                "ovs-workers",
                "ovs-volumerouter-consumer",
                "ovs-support-agent",
                "ovs-watcher-volumedriver");
        for (String vpool : List.of("vp1", "vp2")) {
            node.services("ovs-volumedriver_" + vpool, "ovs-dtl_" + vpool, "ovs-albaproxy_" + vpool);
        }
        return node;
    }

    private static Set<String> members(List<String> nodes) {
        return Set.copyOf(nodes.stream().map(ClusterAnswersFixture::member).toList());
    }

    public static String member(String node) {
        return "rabbit@" + node;
    }

    /** Returns the state of a broker that sees only these of the three masters. */
    public static RabbitState together(List<String> seen) {
        return new RabbitState.Answering(members(MASTERS), members(seen), Set.of(), Map.of(), List.of());
    }

    public void sees(String node, List<String> running, Map<String, Set<String>> partitions) {
        RabbitState view =
                new RabbitState.Answering(members(MASTERS), members(running), Set.of(), partitions, List.of());
        rabbit.put(node, read(view));
    }

    public ClusterAnswersFixture daemon(String node, String name, ServiceState state) {
        daemons.get(node).put(name, read(new ServiceStatus(state, "said so")));
        return this;
    }

    /** Gives a unit another state. */
    public ClusterAnswersFixture service(String node, String name, String state) {
        nodes.get(node).services.replaceAll(s -> s.name().equals(name) ? new ServiceUnit(name, state, 0) : s);
        return this;
    }

    public ClusterAnswersFixture without(String node, String name) {
        nodes.get(node).services.removeIf(s -> s.name().equals(name));
        return this;
    }

    /** A node that does not answer at all. */
    public ClusterAnswersFixture silent(String node) {
        silent.put(node, Fixtures.basicsOnly(Fixtures.unreachable()));
        return this;
    }

    public ClusterAnswers build() {
        Reading<QueueSample> listed = listing.orElseGet(() -> read(new QueueSample(queues, Set.of())));
        Map<Target, NodeAnswers> checks = new HashMap<>();
        nodes.forEach((name, node) -> checks.put(
                at(name),
                new NodeAnswers(
                        read(new NodeBasics(
                                node.build(),
                                daemons.getOrDefault(name, Map.of()),
                                disks.getOrDefault(name, Map.of()))),
                        rabbit.containsKey(name) ? Optional.of(listed) : Optional.empty(),
                        Optional.ofNullable(rabbit.get(name)),
                        Optional.ofNullable(arakoon.get(name)),
                        Optional.ofNullable(volumes.get(name)))));
        silent.forEach((name, check) -> checks.put(at(name), check));
        return new ClusterAnswers(Fixtures.cluster(), checks, later, apart, probes);
    }

    public List<Problem> problems() {
        return Diagnosis.of(build(), Set.of()).problems();
    }
}
