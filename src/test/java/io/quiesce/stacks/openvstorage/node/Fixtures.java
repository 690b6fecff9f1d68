package io.quiesce.stacks.openvstorage.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.SimulatedHost;
import io.quiesce.core.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.VPool;
import io.quiesce.stacks.openvstorage.health.NodeAnswers;
import io.quiesce.stacks.openvstorage.health.NodeBasics;
import io.quiesce.stacks.openvstorage.node.MemberState.PaxosStanding;
import io.quiesce.stacks.openvstorage.node.NodeFacts.Init;
import io.quiesce.stacks.openvstorage.plan.PreflightReadings;
import io.quiesce.stacks.openvstorage.vms.DomainState;
import io.quiesce.stacks.openvstorage.vms.MachineListing;
import io.quiesce.stacks.openvstorage.vms.MachineToStop;
import io.quiesce.stacks.openvstorage.vms.VirtualMachine;
import io.quiesce.stacks.openvstorage.volumes.PoolFault;
import io.quiesce.stacks.openvstorage.volumes.Volume;
import io.quiesce.stacks.openvstorage.volumes.VolumeReport;
import io.quiesce.stacks.openvstorage.volumes.VolumeState;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Nodes, volumes and whole pre-flight results that a test changes in one place. */
public final class Fixtures {

    private Fixtures() {}

    public static Target at(String node) {
        return new Target("ovs", node);
    }

    public static <T> Reading<T> read(T value) {
        return new Reading.Read<>(value);
    }

    public static <T> Reading<T> unreachable() {
        return new Reading.NotRead<>("nothing was sent: no route", new NotStarted(Reason.UNREACHABLE, "no route"));
    }

    public static <T> T answerOf(Reading<T> reading) {
        return reading.asOptional().orElseThrow(() -> new AssertionError(reading));
    }

    public static String whyNotRead(Reading<?> reading) {
        assertThat(reading).isInstanceOf(Reading.NotRead.class);
        return ((Reading.NotRead<?>) reading).why();
    }

    public static Volume volume(String vpool, String id, String owner, VolumeState state) {
        return volume(vpool, id, owner, state, "");
    }

    public static Volume volume(
            String vpool, String id, String owner, VolumeState state, String dtl, String... snapshots) {
        Optional<String> ownerId = owner.isEmpty() ? Optional.empty() : Optional.of(owner);
        OptionalLong noSize = OptionalLong.empty();
        return new Volume(vpool, id, ownerId, state, dtl, noSize, noSize, List.of(snapshots), Optional.empty());
    }

    public static VolumeReport seen(Volume... volumes) {
        return new VolumeReport(Set.of("vp1", "vp2"), List.of(volumes), List.of());
    }

    public static VolumeReport fault(String vpool, VolumeState state) {
        return new VolumeReport(Set.of(), List.of(), List.of(new PoolFault(vpool, state, "why")));
    }

    public static VirtualMachine machine(String name, DomainState state) {
        return new VirtualMachine(name, Optional.empty(), state, true, false, false, Optional.of(List.of()), false);
    }

    public static MachineToStop toStop(String node, String name, String state, boolean autostart) {
        return new MachineToStop(node, name, state, autostart, Optional.empty(), Optional.of(List.of()), false);
    }

    /** The host m1, a master of release 2.6 under upstart. The test adds its units. */
    public static SimulatedHost oldMaster(Path directory, String machineId) {
        return new SimulatedHost(directory)
                .file("/etc/openvstorage_id", machineId + "\n")
                .file("/proc/1/comm", "init\n")
                .file("/proc/uptime", "3600.51 7000.00\n")
                .file("/opt/OpenvStorage/config/ovs.json", "{\"core\": {\"nodetype\": \"MASTER\"}}\n")
                .program("hostname", "echo m1")
                .program(
                        "df",
                        "echo 'Filesystem 1024-blocks Used Available Capacity Mounted on'; echo '/dev/sda1 100 83 12 88% /'");
    }

    public static NodeAnswers basicsOnly(Reading<NodeBasics> basics) {
        return new NodeAnswers(basics, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static NodeBuilder node(String machineId) {
        NodeBuilder node = new NodeBuilder();
        node.machineId = Optional.of(machineId);
        return node;
    }

    /** A healthy master until told otherwise. */
    public static final class NodeBuilder {
        public Optional<String> machineId = Optional.empty();
        public Optional<String> osId = Optional.empty();
        public Init init = Init.UPSTART;
        public ReleaseEra era = ReleaseEra.CONFIG_FILES;
        public Optional<Role> role = Optional.of(OpenVStorage.MASTER);
        public Duration skew = Duration.ZERO;
        public int rootFree = 50;
        public Map<String, MountStatus> vpools = Map.of("vp1", MountStatus.MOUNTED, "vp2", MountStatus.MOUNTED);
        public String hostname = "";
        public Optional<Duration> up = Optional.empty();
        public FrameworkConfiguration frameworkConfiguration = FrameworkConfiguration.UNKNOWN;
        public Map<String, String> unreadable = Map.of();
        public final List<ServiceUnit> services = new ArrayList<>();

        public NodeBuilder services(String... names) {
            for (String name : names) {
                services.add(new ServiceUnit(name, "start/running", 1));
            }
            return this;
        }

        /** Gives a unit this state, and installs it if the node lacks it. */
        public NodeBuilder service(String name, String state) {
            services.removeIf(unit -> unit.name().equals(name));
            services.add(new ServiceUnit(name, state, 0));
            return this;
        }

        public NodeBuilder role(Role is) {
            role = Optional.of(is);
            return this;
        }

        public NodeFacts build() {
            return new NodeFacts(
                    machineId,
                    osId,
                    hostname,
                    init,
                    era,
                    role,
                    "ovs.json",
                    services,
                    Optional.of(skew),
                    Optional.of(rootFree),
                    vpools,
                    up,
                    frameworkConfiguration,
                    unreadable);
        }
    }

    /** Three masters, two extras and two backend nodes, all well; masters and extras serve both vPools. */
    public static final class PreflightBuilder {
        public final Map<String, NodeBuilder> nodes = new LinkedHashMap<>();
        public final Map<Target, Reading<NodeFacts>> readings = new LinkedHashMap<>();
        public final Map<Target, Reading<VolumeReport>> volumes = new LinkedHashMap<>();
        public final Map<Target, Reading<MachineListing>> machines = new LinkedHashMap<>();
        public final Map<Target, Reading<Map<String, MemberState>>> arakoon = new LinkedHashMap<>();
        public final Map<Target, Reading<RabbitState>> rabbit = new LinkedHashMap<>();
        public final Map<Target, Map<String, Reading<ServiceStatus>>> daemons = new LinkedHashMap<>();
        public final Map<Target, Map<String, MountStatus>> disks = new LinkedHashMap<>();
        public final Set<Target> off = new LinkedHashSet<>();

        public PreflightBuilder() {
            for (String name : List.of("m1", "m2", "m3", "e1", "e2")) {
                NodeBuilder node = node("id-" + name).services("ovs-volumedriver_vp1", "ovs-volumedriver_vp2");
                nodes.put(name, node.role(name.startsWith("m") ? OpenVStorage.MASTER : OpenVStorage.EXTRA));
                volumes.put(at(name), read(seen()));
                machines.put(at(name), read(new MachineListing(true, List.of(), new Reading.Read<>(Set.of()))));
            }
            for (String name : List.of("m1", "m2", "m3")) {
                nodes.get(name).services("ovs-arakoon-ovsdb", "ovs-arakoon-voldrv");
                arakoon.put(at(name), read(Map.of("ovsdb", led(name, "m1"), "voldrv", led(name, "m1"))));
                rabbit.put(at(name), read(ClusterAnswersFixture.together(ClusterAnswersFixture.MASTERS)));
            }
            for (String name : List.of("b1", "b2")) {
                nodes.put(name, node("id-" + name).role(OpenVStorage.BACKEND));
            }
        }

        public PreflightBuilder machines(String node, VirtualMachine... all) {
            machines.put(at(node), read(new MachineListing(true, List.of(all), new Reading.Read<>(Set.of()))));
            return this;
        }

        public void volumes(String node, Volume... all) {
            volumes.put(at(node), read(seen(all)));
        }

        public PreflightReadings build() {
            Map<Target, Reading<NodeFacts>> all = new LinkedHashMap<>();
            nodes.forEach((name, node) -> all.put(at(name), read(node.build())));
            all.putAll(readings);
            // a node that does not answer gets no further probes
            arakoon.keySet().removeIf(target -> all.get(target) instanceof Reading.NotRead<NodeFacts>);
            return new PreflightReadings(
                    cluster(), all, volumes, machines, arakoon, rabbit, daemons, disks, off, Set.of());
        }
    }

    public static final MemberState LEADS = new MemberState(PaxosStanding.LEADS, true, "Stable_master");
    public static final MemberState FOLLOWS = new MemberState(PaxosStanding.FOLLOWS, true, "Slave_steady_state");
    public static final MemberState SEEKS = new MemberState(PaxosStanding.SEEKS_A_MASTER, true, "Wait_for_promises");
    public static final MemberState CATCHES_UP =
            new MemberState(PaxosStanding.CATCHES_UP, true, "Slave_discovered_other_master");

    public static MemberState led(String member, String leader) {
        return member.equals(leader) ? LEADS : FOLLOWS;
    }

    public static Cluster cluster() {
        Map<Character, Role> roleByInitial =
                Map.of('m', OpenVStorage.MASTER, 'e', OpenVStorage.EXTRA, 'b', OpenVStorage.BACKEND);
        List<Node> nodes = new ArrayList<>();
        for (String name : List.of("m1", "m2", "m3", "e1", "e2", "b1", "b2")) {
            Role role = roleByInitial.get(name.charAt(0));
            nodes.add(new Node(name, "127.0.0.1", 2200 + nodes.size(), Set.of(role), ssh()));
        }
        return new Cluster(
                "ovs",
                OpenVStorage.STACK,
                nodes,
                List.of(
                        new VPool("vp1", "/mnt/vp1", "/conf/vp1.json"),
                        new VPool("vp2", "/mnt/vp2", "/conf/vp2.json")));
    }

    public static SshAccess ssh() {
        return SshLogins.withKey(
                "root", Path.of("id"), Path.of("known_hosts"), Duration.ofSeconds(10), Optional.empty(), false);
    }
}
