package io.quiesce.stacks.vxvm.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quiesce.core.command.CommandResult.NotStarted;
import io.quiesce.core.command.CommandResult.Reason;
import io.quiesce.core.command.Reading;
import io.quiesce.core.command.UnreadableOutputException;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Node;
import io.quiesce.inventory.SshAccess;
import io.quiesce.stacks.vxvm.Samples;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.LeaveReadings;
import io.quiesce.stacks.vxvm.vcs.GroupLink;
import io.quiesce.stacks.vxvm.vcs.Resource;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.ResourceTrouble;
import io.quiesce.stacks.vxvm.vcs.Resources;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.SharedStorage;
import io.quiesce.stacks.vxvm.vcs.SystemLimits;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.DiskGroup;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.HolderKind;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.RecoveryTask;
import io.quiesce.stacks.vxvm.volumes.SharedVolume;
import io.quiesce.stacks.vxvm.volumes.VolumeLog;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import io.quiesce.support.SshLogins;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Whole clusters that a test changes in one place. */
public final class Fixtures {

    private Fixtures() {}

    public static AbstractThrowableAssert<?, ?> assertUnreadable(ThrowingCallable parsing) {
        return assertThatThrownBy(parsing).isInstanceOf(UnreadableOutputException.class);
    }

    public static <T> Reading<T> read(T value) {
        return new Reading.Read<>(value);
    }

    public static <T> Reading<T> silent() {
        return new Reading.NotRead<>("nothing was sent: no route", new NotStarted(Reason.UNREACHABLE, "no route"));
    }

    public static String host(String node) {
        return node + ".lab";
    }

    public static SharedVolume volume(String key, boolean open) {
        return volume(key, open, "ENABLED", "ACTIVE", VolumeLog.DRL);
    }

    public static SharedVolume volume(String key, boolean open, String kernelState, String state, VolumeLog log) {
        return new SharedVolume(
                key.substring(0, key.indexOf('/')), key.substring(key.indexOf('/') + 1), open, kernelState, state, log);
    }

    public static SharedVolume ill(String key, String state) {
        return volume(key, false, "ENABLED", state, VolumeLog.DRL);
    }

    public static RecoveryTask resync(double percent, String object) {
        return new RecoveryTask("198", "RDWRBACK", false, percent, object);
    }

    public static ClusterMount mounted(String volume, String point) {
        return new ClusterMount(volume, point, "", false, "", "", "");
    }

    /** A service group that every node may run. */
    public static final class Group {
        final String name;
        boolean parallel = true;
        public boolean frozen;
        public final List<String> systems = new ArrayList<>();
        public final Map<String, Set<String>> states = new TreeMap<>();
        public final Set<String> disabledOn = new TreeSet<>();
        public final Set<String> autoDisabledOn = new TreeSet<>();
        /** The types whose resources are offline even where the group runs. */
        public final Set<String> stopped = new TreeSet<>();
        /** The types whose resources are disabled, and therefore offline. */
        public final Set<String> disabled = new TreeSet<>();

        List<String> types = List.of();
        boolean isChain;
        Set<String> mountPoints = Set.of();
        final List<GroupLink> links = new ArrayList<>();

        private Group(String name) {
            this.name = name;
            requires("cvm");
        }

        public Group on(String node, String... flags) {
            states.put(host(node), Set.of(flags));
            return this;
        }

        /** Gives the group one resource of each type, named like {@code app_sg_IP}. */
        public Group types(String... all) {
            types = List.of(all);
            return this;
        }

        /** The same, but each resource depends on the next. */
        public Group chain(String... all) {
            isChain = true;
            return types(all);
        }

        public Group points(String... all) {
            mountPoints = Set.of(all);
            return this;
        }

        public Group requires(String... all) {
            links.clear();
            Arrays.stream(all).forEach(child -> link(child, GroupLink.Location.LOCAL));
            return this;
        }

        public Group link(String child, GroupLink.Location location) {
            links.add(new GroupLink(child, location, true));
            return this;
        }

        /** Makes it a failover group that runs on this node. */
        public Group onlyOn(String node) {
            states.replaceAll((system, any) -> Set.of("OFFLINE"));
            return failover().on(node, "ONLINE");
        }

        public Group failover() {
            parallel = false;
            return this;
        }

        ServiceGroup build() {
            Resources resources =
                    new Resources(types.stream().map(this::resource).toList());
            return new ServiceGroup(
                    name, parallel, frozen, systems, states, resources, links, disabledOn, autoDisabledOn);
        }

        private Resource resource(String type) {
            Map<String, Resource.State> bySystem = new TreeMap<>();
            states.forEach((system, flags) -> {
                boolean isDown = flags.contains("OFFLINE") || stopped.contains(type) || disabled.contains(type);
                bySystem.put(system, isDown ? Resource.State.OFFLINE : Resource.State.ONLINE);
            });
            int next = types.indexOf(type) + 1;
            return new Resource(
                    name + "_" + type,
                    type,
                    Samples.isStoppable(type),
                    true,
                    isChain && next < types.size() ? Set.of(name + "_" + types.get(next)) : Set.of(),
                    type.endsWith("Mount") ? mountPoints : Set.of(),
                    bySystem,
                    disabled.contains(type) ? Set.copyOf(systems) : Set.of(),
                    Set.of(),
                    type.equals("CFSMount") ? SharedStorage.MOUNT : SharedStorage.NONE);
        }
    }

    /** A member in good health until told otherwise. */
    public static final class NodeBuilder {
        public final String name;
        public MembershipState state = MembershipState.MEMBER;
        public String reason = "";
        OptionalInt id;
        public OptionalInt master = OptionalInt.of(0);
        public Set<Integer> members;
        public Set<Integer> joiners = Set.of();
        public Set<Integer> leavers = Set.of();
        public String sequence = "0x9f9767";
        public boolean switching;
        public final Map<String, MappedNode> ids = new LinkedHashMap<>();
        public ClusterMode mode;
        public boolean fencing;
        public OptionalInt protocol = OptionalInt.of(130);
        public List<DiskGroup> groups = List.of(new DiskGroup("dg1", true, true), new DiskGroup("rootdg", true, false));
        public List<SharedVolume> volumes = List.of(volume("dg1/vol1", true), volume("dg1/vol2", false));
        public Layout layout = Layout.NONE;
        public List<RecoveryTask> tasks = List.of();
        Map<String, Long> blocks = Map.of();
        public final Map<String, Set<Integer>> ports = new TreeMap<>();
        public boolean jeopardy;
        public List<String> unread = List.of();
        public Actor actor = Actor.VCS;
        public boolean vcsAnswers = true;

        private NodeBuilder(String name) {
            this.name = name;
        }

        public Membership membership() {
            return new Membership(state, reason, id, master, members, joiners, leavers, sequence, switching);
        }

        public void says(CvmRole role) {
            mode = new ClusterMode(true, role, mode.master(), Optional.empty());
        }

        public void configdIsDisabled() {
            mode = new ClusterMode(false, CvmRole.OUT, Optional.empty(), Optional.empty());
            groups = List.of();
            volumes = List.of();
        }

        /** Makes the node report that it is out of the cluster. */
        public void isOut(String why) {
            state = MembershipState.OUT;
            reason = why;
            id = OptionalInt.empty();
            master = OptionalInt.empty();
            members = Set.of();
            sequence = "";
            ids.clear();
            mode = new ClusterMode(true, CvmRole.OUT, Optional.empty(), Optional.empty());
            groups = List.of(new DiskGroup("rootdg", true, false));
            volumes = List.of();
            layout = Layout.NONE;
            Set.of("u", "v", "w").forEach(ports::remove);
        }
    }

    /** vx1 to vx4 under VCS, vx1 the master; vx2 runs an application, and all mount /data from dg1/vol1. */
    public static final class Cvm {
        public final Map<String, NodeBuilder> nodes = new LinkedHashMap<>();
        public final Set<String> silent = new LinkedHashSet<>();
        public final Map<String, Group> groups = new LinkedHashMap<>();
        public final Map<String, String> systems = new TreeMap<>();
        public final Set<String> frozenSystems = new TreeSet<>();
        public final List<ResourceTrouble> troubles = new ArrayList<>();
        public String engineShutdown = "Enable";
        public List<String> deporting = List.of();
        public final List<Application> applications = new ArrayList<>();
        public Set<String> running = Set.of();
        public Reading<VolumeUsage> openness;
        public final Map<String, List<Holder>> holders = new TreeMap<>();
        public final List<SharedVolume> volumes =
                new ArrayList<>(List.of(volume("dg1/vol1", true), volume("dg1/vol2", false)));
        public final List<ClusterMount> mounts =
                new ArrayList<>(List.of(new ClusterMount("dg1/vol1", "/data", "", false, "", host("vx1"), "")));
        public ResourceClaims claims = ResourceClaims.NONE;
        public int groupsRead = 1;
        public final Map<String, Reading<Membership>> later = new TreeMap<>();
        public final Set<String> notLookedAtAgain = new TreeSet<>();
        public String leaving = "vx2";

        public Cvm(int size) {
            Set<Integer> ids = new TreeSet<>();
            for (int i = 0; i < size; i++) {
                ids.add(i);
            }
            for (int i = 0; i < size; i++) {
                NodeBuilder node = new NodeBuilder("vx" + (i + 1));
                node.id = OptionalInt.of(i);
                node.members = ids;
                node.mode = new ClusterMode(
                        true, i == 0 ? CvmRole.MASTER : CvmRole.SLAVE, Optional.of(host("vx1")), Optional.empty());
                for (int j = 0; j < size; j++) {
                    String host = host("vx" + (j + 1));
                    node.ids.put(host, new MappedNode(host, j, j + 1, j == 0 ? "Joined: Master" : "Joined: Slave"));
                }
                Set<Integer> monitorIds = new TreeSet<>();
                ids.forEach(id -> monitorIds.add(id + 1));
                List.of("a", "f", "h", "u", "v", "w").forEach(port -> node.ports.put(port, monitorIds));
                nodes.put(node.name, node);
                systems.put(host(node.name), "RUNNING");
            }
            group("cvm").types("CVMCluster", "CVMVxconfigd", "CFSfsckd").requires();
            group("mnt_sg").types("CFSMount", "CVMVolDg").points("/data");
            group("app_sg").types("Application", "IP").failover().requires("mnt_sg");
            nodes.keySet().forEach(name -> groups.get("app_sg").on(name, name.equals("vx2") ? "ONLINE" : "OFFLINE"));
            holders.put("dg1/vol1", List.of(new Holder(HolderKind.MOUNT, "/data")));
        }

        public static Cvm ofFour() {
            return new Cvm(4);
        }

        /** No monitor, no groups, nothing mounted. */
        public Cvm bare() {
            groups.clear();
            mounts.clear();
            holders.clear();
            volumes.set(0, volume("dg1/vol1", false));
            nodes.values().forEach(node -> {
                node.actor = Actor.NONE;
                node.vcsAnswers = false;
            });
            return this;
        }

        public Group group(String name) {
            Group group = new Group(name);
            nodes.keySet().forEach(node -> {
                group.systems.add(host(node));
                group.on(node, "ONLINE");
            });
            groups.put(name, group);
            return group;
        }

        public NodeBuilder node(String name) {
            return nodes.get(name);
        }

        /** Makes the node and all members report that the node has left. */
        public Cvm left(String name) {
            nodes.values().stream()
                    .filter(node -> node.state == MembershipState.MEMBER)
                    .forEach(node -> forget(node, name));
            node(name).isOut(Membership.USER_INITIATED_STOP);
            groups.computeIfPresent("cvm", (any, cvm) -> cvm.on(name, "OFFLINE"));
            return this;
        }

        /** One node sees that another is gone. */
        public void forget(NodeBuilder witness, String name) {
            MappedNode entry = witness.ids.remove(host(name));
            Set<Integer> members = new TreeSet<>(witness.members);
            members.remove(entry.cvmId());
            witness.members = members;
            witness.ports.replaceAll((port, ids) -> {
                Set<Integer> left = new TreeSet<>(ids);
                if (GabPorts.OF_CVM.contains(port)) {
                    left.remove(entry.monitorId());
                }
                return left;
            });
        }

        public Cluster cluster() {
            List<Node> all = nodes.keySet().stream().map(Cvm::inventoried).toList();
            return new Cluster("vx", Vxvm.STACK, all, List.of(), applications);
        }

        private static Node inventoried(String name) {
            SshAccess ssh = SshLogins.withKey(
                    "root", Path.of("id"), Path.of("known"), Duration.ofSeconds(10), Optional.empty(), false);
            return new Node(name, "10.0.0." + name.substring(2), 22, Set.of(Vxvm.MEMBER), ssh, Optional.empty());
        }

        Vcs vcs() {
            return new Vcs(
                    systems,
                    frozenSystems,
                    groups.values().stream().map(Group::build).toList(),
                    troubles,
                    engineShutdown,
                    deporting,
                    SystemLimits.NONE);
        }

        Member member(String name) {
            NodeBuilder node = node(name);
            return new Member(
                    name,
                    host(name),
                    node.membership(),
                    new IdMap(List.copyOf(node.ids.values())),
                    node.mode,
                    node.fencing,
                    node.protocol,
                    node.groups,
                    node.volumes,
                    node.layout,
                    node.tasks,
                    node.blocks,
                    new GabPorts(node.ports, node.jeopardy),
                    node.actor,
                    node.vcsAnswers ? Optional.of(vcs()) : Optional.empty(),
                    node.unread);
        }

        public Reading<Member> look(String name) {
            return silent.contains(name) ? silent() : read(member(name));
        }

        Map<String, Reading<Member>> looks(String... names) {
            Map<String, Reading<Member>> looks = new TreeMap<>();
            Arrays.stream(names).forEach(name -> looks.put(name, look(name)));
            return looks;
        }

        public Map<String, Reading<Member>> others() {
            return looks(nodes.keySet().stream()
                    .filter(name -> !name.equals(leaving))
                    .toArray(String[]::new));
        }

        public Map<String, Reading<Member>> all() {
            return looks(nodes.keySet().toArray(String[]::new));
        }

        public Reading<VolumeUsage> opened() {
            return openness != null
                    ? openness
                    : read(new VolumeUsage(groupsRead, volumes, mounts, holders, Map.of(), Map.of()));
        }

        public LeaveReadings survey() {
            Map<String, Reading<Membership>> again = new TreeMap<>();
            nodes.values().stream()
                    .filter(node -> !silent.contains(node.name) && !notLookedAtAgain.contains(node.name))
                    .forEach(node -> again.put(node.name, read(node.membership())));
            again.putAll(later);
            return new LeaveReadings(leaving, look(leaving), opened(), others(), again, running, Map.of(), claims);
        }

        public LeavePlan plan() {
            return LeavePlan.of(cluster(), survey(), true);
        }
    }
}
