package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Canonical;
import io.quiesce.core.facts.PlannedAction;
import io.quiesce.core.facts.StackPlan;
import io.quiesce.inventory.Application;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Resync;
import io.quiesce.stacks.vxvm.vcs.GroupContents;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupPlanner;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The plan for taking one node out of its cluster, made from live probes.
 *
 * @param node the node's name in the inventory
 * @param host the node's host name, as CVM and VCS know it
 * @param actor the software that receives the leave request
 * @param cvmGroup the CVM service group; empty without VCS
 * @param moves what happens to the service groups, in the order in which they stop
 * @param applications the inventory's applications that run on the node, in the order in which they are halted
 * @param mounts the mounts that the run itself unmounts, checkpoints first; VCS unmounts the others with their groups
 * @param primaries file systems whose CFS primary is the node, each with its new primary
 * @param newMaster the inventory name of the next master; empty if the node is not master or cannot hand the role on
 * @param survivors members that stay or leave later, by their names in the inventory
 * @param reasonBefore the reason that {@code nodestate} printed for the previous leave; may be stale
 * @param recovering volumes that already needed resynchronisation before the leave
 * @param mirrors the plexes of mirrored volumes that were current; not in the hash, and empty in older plans
 */
public record LeavePlan(
        String cluster,
        String node,
        String host,
        Actor actor,
        String cvmGroup,
        List<GroupMove> moves,
        List<String> applications,
        List<ClusterMount> mounts,
        List<PrimaryMove> primaries,
        String newMaster,
        List<String> survivors,
        String reasonBefore,
        List<String> recovering,
        List<String> mirrors)
        implements StackPlan {

    /**
     * The least cluster protocol that can hand the master role on. Source: "Changing the CVM master manually" in the
     * administrator's guide of Veritas Storage Foundation Cluster File System 7.0.
     */
    static final int MASTER_PROTOCOL = 100;

    public LeavePlan {
        moves = List.copyOf(moves);
        applications = List.copyOf(applications);
        mounts = List.copyOf(mounts);
        primaries = List.copyOf(primaries);
        survivors = List.copyOf(survivors);
        recovering = List.copyOf(recovering);
        mirrors = mirrors == null ? List.of() : List.copyOf(mirrors);
    }

    /**
     * Makes the plan from the pre-flight readings, deterministically. The plan omits parts that could not be read, and
     * {@link LeaveFindings} blocks the run in that case.
     *
     * <p>The master role goes to the first survivor in the inventory whose vxconfigd is enabled. A CFS primary goes to
     * a survivor that has the file system mounted: the new master if possible, otherwise the first. The state of the
     * VCS group shows where the file system is mounted. Without a group, the plan assumes that every survivor
     * qualifies.
     *
     * @param switchGroups whether to switch groups to another system where possible; ClusterService is always switched
     */
    public static LeavePlan of(Cluster cluster, LeaveReadings preflight, boolean switchGroups) {
        List<Member> survivors = survivors(cluster, preflight);
        Optional<Member> leaving = preflight.leaving().asOptional();
        Optional<Vcs> vcs = leaving.flatMap(Member::vcs);
        String host = leaving.map(Member::host).orElse("");
        List<ClusterMount> mounts = preflight.mounts();
        boolean handsMasterOn = leaving.isPresent() && canHandMasterOn(leaving.get());
        String newMaster = handsMasterOn ? successor(survivors).orElse("") : "";
        return new LeavePlan(
                cluster.name(),
                preflight.node(),
                host,
                leaving.map(it -> it.membership().isMember() ? it.actor() : Actor.forJoin(it, survivors))
                        .orElse(Actor.UNCLEAR),
                cvmGroup(leaving, survivors),
                vcs.map(it -> moves(it, host, preflight, survivors, switchGroups))
                        .orElse(List.of()),
                cluster.applications().stream()
                        .map(Application::name)
                        .filter(preflight.running()::contains)
                        .toList(),
                mountsOutsideVcs(mounts, vcs, host),
                primaries(mounts, vcs, host, survivors, newMaster),
                newMaster,
                survivors.stream().map(Member::node).toList(),
                leaving.map(it -> it.membership().reason()).orElse(""),
                recovering(preflight),
                Member.layoutOf(survivors).currentMirrors());
    }

    /** VCS may be stopped on a node that has left already, so the members name the group then. */
    private static String cvmGroup(Optional<Member> leaving, List<Member> survivors) {
        return leaving.stream()
                .flatMap(node -> node.membership().isMember()
                        ? Stream.of(node)
                        : Stream.concat(Stream.of(node), survivors.stream()))
                .flatMap(member -> member.cvmGroup().stream())
                .map(ServiceGroup::name)
                .findFirst()
                .orElse("");
    }

    private static List<Member> survivors(Cluster cluster, LeaveReadings preflight) {
        Map<String, Member> joined = Member.joinedAmong(preflight.others());
        return cluster.nodes().stream()
                .map(node -> joined.get(node.name()))
                .filter(Objects::nonNull)
                .toList();
    }

    /** Treats a missing or zero protocol version as sufficient. If it is not, {@code setmaster} will report the error. */
    static boolean canHandMasterOn(Member member) {
        int version = member.protocol().orElse(0);
        return member.isMaster() && (version == 0 || version >= MASTER_PROTOCOL);
    }

    private static Optional<String> successor(List<Member> survivors) {
        return survivors.stream()
                .filter(member -> member.mode().configd())
                .map(Member::node)
                .findFirst();
    }

    private static List<GroupMove> moves(
            Vcs vcs, String host, LeaveReadings preflight, List<Member> survivors, boolean switchGroups) {
        List<String> members = survivors.stream().map(Member::host).toList();
        return GroupPlanner.plan(vcs, host, members, switchGroups, groupsUsingOthers(vcs, host, preflight));
    }

    static Set<String> groupsUsingOthers(Vcs vcs, String host, LeaveReadings preflight) {
        return preflight
                .volumeUsage()
                .asOptional()
                .map(usage -> new GroupOverlaps(vcs, host, usage, preflight.claims()).groupsUsingOthers())
                .orElse(Set.of());
    }

    /** Returns the mounts that no running group manages: checkpoints first, then the deepest mount points first. */
    private static List<ClusterMount> mountsOutsideVcs(List<ClusterMount> mounts, Optional<Vcs> vcs, String host) {
        return mounts.stream()
                .filter(mount -> mountingGroup(mount.point(), vcs, host).isEmpty())
                .sorted(Comparator.comparing(ClusterMount::isCheckpoint)
                        .reversed()
                        .thenComparing(mount ->
                                -mount.point().chars().filter(c -> c == '/').count())
                        .thenComparing(ClusterMount::point))
                .toList();
    }

    private static Optional<ServiceGroup> mountingGroup(String point, Optional<Vcs> vcs, String host) {
        return vcs.map(Vcs::groups).orElse(List.of()).stream()
                .filter(group -> group.mayRunOn(host) && !group.isOffline(host))
                .filter(group -> group.mountPoints().contains(point))
                .findFirst();
    }

    private static List<PrimaryMove> primaries(
            List<ClusterMount> mounts, Optional<Vcs> vcs, String host, List<Member> survivors, String newMaster) {
        List<PrimaryMove> primaries = new ArrayList<>();
        for (ClusterMount mount : mounts) {
            if (mount.isCheckpoint() || host.isEmpty() || !mount.primary().equals(host)) {
                continue;
            }
            Optional<ServiceGroup> group = mountingGroup(mount.point(), vcs, host);
            survivors.stream()
                    .filter(member -> group.isEmpty() || group.get().isOnline(member.host()))
                    .map(Member::node)
                    .min(Comparator.comparing(name -> !name.equals(newMaster)))
                    .ifPresent(name -> primaries.add(new PrimaryMove(mount.point(), name)));
        }
        primaries.sort(Comparator.comparing(PrimaryMove::point));
        return primaries;
    }

    private static List<String> recovering(LeaveReadings preflight) {
        TreeSet<String> keys = new TreeSet<>();
        Member.answeredAmong(preflight.readings())
                .forEach((name, member) ->
                        keys.addAll(Resync.statesByVolume(member).keySet()));
        return List.copyOf(keys);
    }

    public LeavePlan withMoves(List<GroupMove> other) {
        return new LeavePlan(
                cluster,
                node,
                host,
                actor,
                cvmGroup,
                other,
                applications,
                mounts,
                primaries,
                newMaster,
                survivors,
                reasonBefore,
                recovering,
                mirrors);
    }

    /** Returns this leave as one of several, in which the master keeps its role until it leaves last. */
    public LeavePlan followedBy(List<String> later, List<PrimaryMove> toLater) {
        return new LeavePlan(
                cluster,
                node,
                host,
                actor,
                cvmGroup,
                moves,
                applications,
                mounts,
                toLater,
                "",
                later,
                reasonBefore,
                recovering,
                mirrors);
    }

    public GroupSequence groupSequence() {
        return new GroupSequence(moves, host);
    }

    /** Whether some groups keep their programs running during the drain, which then cannot wait for every holder. */
    public boolean drainsInStages() {
        return moves.stream().anyMatch(GroupMove::runsDuringDrain);
    }

    /** Returns the mount points of the CVM group. They stay mounted until the node leaves. */
    public List<String> pointsOfCvmGroup() {
        return moves.stream()
                .filter(GroupMove::isOfCvm)
                .flatMap(move -> move.points().stream())
                .toList();
    }

    /** Returns the plan as rows, in the order in which they run. */
    @Override
    public List<PlannedAction> actions() {
        return LeaveActions.list(List.of(this), List.of(), List.of());
    }

    public Target target() {
        return new Target(cluster, node);
    }

    /** SHA-256 over the plan, in lower-case hexadecimal: two plans with the same hash do the same. */
    @Override
    public String hash() {
        Canonical text = new Canonical("quiesce vxvm leave plan 1")
                .add(cluster)
                .add(node)
                .add(host)
                .add(actor.name())
                .add(cvmGroup);
        text.add("moves").add(String.valueOf(moves.size()));
        moves.forEach(move -> addMove(text, move));
        text.list("applications", applications);
        text.add("mounts").add(String.valueOf(mounts.size()));
        mounts.forEach(mount -> addMount(text, mount));
        text.add("primaries").add(String.valueOf(primaries.size()));
        primaries.forEach(primary -> text.add(primary.point()).add(primary.toNode()));
        return text.add(newMaster)
                .list("survivors", survivors)
                .add(reasonBefore)
                .list("recovering", recovering)
                .sha256();
    }

    private static void addMove(Canonical text, GroupMove move) {
        text.add(move.group()).add(move.to()).add(String.valueOf(move.mounts()));
        if (!move.waitsFor().isEmpty()) {
            // added only if present: active runs are checked against this formula
            text.add(move.from()).list("waits for", move.waitsFor());
        }
        GroupContents contents = move.contents();
        if (move.runsDuringDrain()
                || move.stopsPrograms()
                || !contents.applications().isEmpty()) {
            text.add(contents.order().name())
                    .list("programs", contents.programs())
                    .list("points", move.points());
            contents.applications()
                    .forEach(application -> text.add(application.name()).add(application.node()));
        }
        if (move.stays()) {
            text.add("stays");
        }
        if (move.turn() > 0) {
            text.add("turn").add(String.valueOf(move.turn()));
        }
        if (move.isVisitor()) {
            text.add("home").add(move.home());
        }
    }

    private static void addMount(Canonical text, ClusterMount mount) {
        text.add(mount.volume())
                .add(mount.point())
                .add(mount.checkpoint())
                .add(String.valueOf(mount.lock()))
                .add(mount.lockKey())
                .add(mount.primary());
        if (!mount.options().isEmpty()) {
            // added only if present: active runs are checked against this formula
            text.add(mount.options());
        }
        if (mount.isBind()) {
            text.add("bind").add(mount.bindSource());
        }
    }
}
