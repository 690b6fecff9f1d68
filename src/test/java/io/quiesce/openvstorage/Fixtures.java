package io.quiesce.openvstorage;

import static org.assertj.core.api.Assertions.assertThat;

import io.quiesce.command.CommandResult.NotStarted;
import io.quiesce.command.CommandResult.Reason;
import io.quiesce.command.PretendedHost;
import io.quiesce.command.Reading;
import io.quiesce.command.Target;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.Role;
import io.quiesce.inventory.SshAccess;
import io.quiesce.inventory.VPool;
import io.quiesce.openvstorage.MemberState.PaxosStanding;
import io.quiesce.openvstorage.NodeFacts.Init;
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

/** Nodes, volumes and whole surveys that a test changes in one place. */
final class Fixtures {

    private Fixtures() {}

    static Target at(String node) {
        return new Target("ovs", node);
    }

    static <T> Reading<T> read(T value) {
        return new Reading.Read<>(value);
    }

    static <T> Reading<T> unreachable() {
        return new Reading.NotRead<>("nothing was sent: no route", new NotStarted(Reason.UNREACHABLE, "no route"));
    }

    static <T> T answerOf(Reading<T> reading) {
        return reading.asOptional().orElseThrow(() -> new AssertionError(reading));
    }

    static String whyNotRead(Reading<?> reading) {
        assertThat(reading).isInstanceOf(Reading.NotRead.class);
        return ((Reading.NotRead<?>) reading).why();
    }

    static Volume volume(String vpool, String id, String owner, VolumeState state) {
        return volume(vpool, id, owner, state, "");
    }

    static Volume volume(String vpool, String id, String owner, VolumeState state, String dtl, String... snapshots) {
        Optional<String> ownerId = owner.isEmpty() ? Optional.empty() : Optional.of(owner);
        OptionalLong noSize = OptionalLong.empty();
        return new Volume(vpool, id, ownerId, state, dtl, noSize, noSize, List.of(snapshots), Optional.empty());
    }

    static VolumeReport seen(Volume... volumes) {
        return new VolumeReport(Set.of("vp1", "vp2"), List.of(volumes), List.of());
    }

    static VolumeReport fault(String vpool, VolumeState state) {
        return new VolumeReport(Set.of(), List.of(), List.of(new PoolFault(vpool, state, "why")));
    }

    static VirtualMachine machine(String name, DomainState state) {
        return new VirtualMachine(name, Optional.empty(), state, true, false);
    }

    /** The host m1, a master of release 2.6 under upstart. The test adds its units. */
    static PretendedHost oldMaster(Path directory, String machineId) {
        return new PretendedHost(directory)
                .file("/etc/openvstorage_id", machineId + "\n")
                .file("/proc/1/comm", "init\n")
                .file("/proc/uptime", "3600.51 7000.00\n")
                .file("/opt/OpenvStorage/config/ovs.json", "{\"core\": {\"nodetype\": \"MASTER\"}}\n")
                .program("hostname", "echo m1")
                .program(
                        "df",
                        "echo 'Filesystem 1024-blocks Used Available Capacity Mounted on'; echo '/dev/sda1 100 83 12 88% /'");
    }

    static NodeAnswers basicsOnly(Reading<NodeBasics> basics) {
        return new NodeAnswers(basics, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    static NodeBuilder node(String machineId) {
        NodeBuilder node = new NodeBuilder();
        node.machineId = Optional.of(machineId);
        return node;
    }

    /** A healthy master until told otherwise. */
    static final class NodeBuilder {
        Optional<String> machineId = Optional.empty();
        Optional<String> osId = Optional.empty();
        Init init = Init.UPSTART;
        ReleaseEra era = ReleaseEra.CONFIG_FILES;
        Optional<Role> role = Optional.of(OpenVStorage.MASTER);
        Duration skew = Duration.ZERO;
        int rootFree = 50;
        Map<String, MountStatus> vpools = Map.of("vp1", MountStatus.MOUNTED, "vp2", MountStatus.MOUNTED);
        String hostname = "";
        Optional<Duration> up = Optional.empty();
        Framework framework = Framework.UNKNOWN;
        final List<ServiceUnit> services = new ArrayList<>();

        NodeBuilder services(String... names) {
            for (String name : names) {
                services.add(new ServiceUnit(name, "start/running", 1));
            }
            return this;
        }

        /** Gives a unit this state, and installs it if the node lacks it. */
        NodeBuilder service(String name, String state) {
            services.removeIf(unit -> unit.name().equals(name));
            services.add(new ServiceUnit(name, state, 0));
            return this;
        }

        NodeBuilder role(Role is) {
            role = Optional.of(is);
            return this;
        }

        NodeFacts build() {
            return new NodeFacts(
                    machineId,
                    osId,
                    hostname,
                    init,
                    era,
                    role,
                    "ovs.json",
                    services,
                    skew,
                    rootFree,
                    vpools,
                    up,
                    framework);
        }
    }

    /** Three masters, two extras and two backend nodes, all well; masters and extras serve both vPools. */
    static final class SurveyBuilder {
        final Map<String, NodeBuilder> nodes = new LinkedHashMap<>();
        final Map<Target, Reading<NodeFacts>> readings = new LinkedHashMap<>();
        final Map<Target, Reading<VolumeReport>> volumes = new LinkedHashMap<>();
        final Map<Target, Reading<MachineListing>> machines = new LinkedHashMap<>();
        final Map<Target, Reading<Map<String, MemberState>>> arakoon = new LinkedHashMap<>();
        final Map<Target, Reading<RabbitState>> rabbit = new LinkedHashMap<>();
        final Map<Target, Map<String, Reading<ServiceStatus>>> daemons = new LinkedHashMap<>();
        final Map<Target, Map<String, MountStatus>> disks = new LinkedHashMap<>();
        final Set<Target> off = new LinkedHashSet<>();

        SurveyBuilder() {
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

        SurveyBuilder machines(String node, VirtualMachine... all) {
            machines.put(at(node), read(new MachineListing(true, List.of(all), new Reading.Read<>(Set.of()))));
            return this;
        }

        void volumes(String node, Volume... all) {
            volumes.put(at(node), read(seen(all)));
        }

        Survey build() {
            Map<Target, Reading<NodeFacts>> all = new LinkedHashMap<>();
            nodes.forEach((name, node) -> all.put(at(name), read(node.build())));
            all.putAll(readings);
            // a node that does not answer gets no further probes
            arakoon.keySet().removeIf(target -> all.get(target) instanceof Reading.NotRead<NodeFacts>);
            return new Survey(cluster(), all, volumes, machines, arakoon, rabbit, daemons, disks, off);
        }
    }

    static final MemberState LEADS = new MemberState(PaxosStanding.LEADS, true, "Stable_master");
    static final MemberState FOLLOWS = new MemberState(PaxosStanding.FOLLOWS, true, "Slave_steady_state");
    static final MemberState SEEKS = new MemberState(PaxosStanding.SEEKS_A_MASTER, true, "Wait_for_promises");
    static final MemberState CATCHES_UP =
            new MemberState(PaxosStanding.CATCHES_UP, true, "Slave_discovered_other_master");

    static MemberState led(String member, String leader) {
        return member.equals(leader) ? LEADS : FOLLOWS;
    }

    static Cluster cluster() {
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

    static SshAccess ssh() {
        return new SshAccess(
                "root", Path.of("id"), Path.of("known_hosts"), Duration.ofSeconds(10), Optional.empty(), false);
    }
}
