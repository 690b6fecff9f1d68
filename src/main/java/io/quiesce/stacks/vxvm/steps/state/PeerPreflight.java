package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Target;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Application;
import io.quiesce.remote.hosts.Applications;
import io.quiesce.run.step.Run;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.plan.LeavePlan;
import io.quiesce.stacks.vxvm.plan.MountOrder;
import io.quiesce.stacks.vxvm.plan.OpenVolumeCode;
import io.quiesce.stacks.vxvm.plan.StoppedPrograms;
import io.quiesce.stacks.vxvm.probes.GroupPrograms;
import io.quiesce.stacks.vxvm.vcs.GroupContents.PeerApplication;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupReturns;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.ResourceClaims;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import io.quiesce.stacks.vxvm.volumes.Holder;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Checks who uses the file systems that a run will unmount on nodes that stay. It adds the inventory's applications among
 * them to the moves, and warns of the others. One instance makes one plan.
 */
public final class PeerPreflight {

    private final Run run;
    private final Collection<Member> members;
    private final String host;
    private final Map<String, Reading<VolumeUsage>> usageByNode = new HashMap<>();
    private final Map<String, ResourceClaims> claimsByNode = new HashMap<>();
    private final List<Finding> findings = new ArrayList<>();
    private final Set<String> stopped = new TreeSet<>();

    /** @param host the system that leaves or returns */
    public PeerPreflight(Run run, Map<String, Reading<Member>> readings, String host) {
        this.run = run;
        this.members = Member.joinedAmong(readings).values();
        this.host = host;
    }

    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Returns the inventory's lines for the applications that the run stops and starts on other nodes. */
    public Map<String, String> commandLines() {
        return Applications.lines(run.cluster(), stopped, one -> one.halt() + "\n" + one.start());
    }

    /** Returns VCS as the first member sees it; empty without VCS. */
    private Optional<Vcs> vcs() {
        return members.stream().flatMap(member -> member.vcs().stream()).findFirst();
    }

    /**
     * Completes the moves of a leave.
     *
     * @param homes the other nodes that still miss a group, by the name of that group
     */
    public List<GroupMove> leaving(LeavePlan plan, Map<String, String> homes) {
        List<GroupMove> moves = plan.moves().stream()
                .map(move -> mayStayAway(move, plan) ? move.belongingTo(homes.getOrDefault(move.group(), "")) : move)
                .toList();
        moves.stream()
                .filter(GroupMove::isVisitor)
                .forEach(move -> findings.add(Finding.informs(move.group(), VcsCode.BELONGS_ELSEWHERE, move.home())));
        return withApplications(new GroupWork(new GroupSequence(moves, host), false, moves, List.of(), List.of()));
    }

    private boolean mayStayAway(GroupMove move, LeavePlan plan) {
        return move.leavesNode()
                && vcs().flatMap(vcs -> vcs.group(move.group()))
                        .filter(group -> !group.parallel())
                        .isPresent()
                && plan.mounts().stream().noneMatch(mount -> MountOrder.restsOn(mount, move));
    }

    /**
     * Completes the moves of a reboot, whose way back is planned before any group has moved. An application that uses a
     * group's mounts on this node, and also runs on the group's target, will probably use them there.
     */
    public List<GroupMove> foreseeing(List<GroupMove> moves, VolumeUsage onOwnNode) {
        return moves.stream()
                .map(move -> member(move.to())
                        .filter(any -> move.leavesNode() && !move.stays())
                        .map(target -> listApplications(
                                HeldVolumes.ofMounts(onOwnNode, Set.copyOf(move.points()))
                                        .allHolders(),
                                move.group(),
                                target))
                        .map(found -> move.withContents(move.contents().withApplications(found)))
                        .orElse(move))
                .toList();
    }

    private Optional<Member> member(String system) {
        return members.stream().filter(member -> member.host().equals(system)).findFirst();
    }

    /** Plans the return of what earlier runs have moved, from where it runs now. */
    public LeaveRecord returning(LeaveRecord taken, boolean mayStay) {
        if (taken.groups().isEmpty() || vcs().isEmpty()) {
            return taken;
        }
        Vcs vcs = vcs().orElseThrow();
        LeaveRecord found = taken.withGroups(GroupReturns.refresh(taken.groups(), vcs, host));
        List<GroupMove> staying = mayStay ? found.groups() : GroupReturns.withoutRoom(found.groups(), vcs, host);
        found = found.withGroups(keep(
                found.groups(),
                found.mounts(),
                found.applications(),
                move -> staying.contains(move)
                        && vcs.group(move.group())
                                .filter(group -> move.runsOn(group, move.to()))
                                .isPresent()));
        found.groups().stream()
                .filter(move -> !mayStay && move.stays() && move.leavesNode())
                .forEach(move ->
                        findings.add(Finding.needsConsent(move.group(), VcsCode.NO_ROOM_FOR_RETURN, move.to())));
        return found.withGroups(withApplications(GroupWork.returning(found, host)));
    }

    /**
     * Marks the groups that stay where they run. One on whose file system the run mounts another must return.
     *
     * @param applications those that the way back starts on the node
     */
    public List<GroupMove> keep(
            List<GroupMove> moves, List<ClusterMount> mounts, List<String> applications, Predicate<GroupMove> mayStay) {
        List<GroupMove> kept = vcs().map(vcs -> GroupReturns.keep(
                        moves,
                        vcs,
                        host,
                        mayStay.and(move -> mounts.stream().noneMatch(mount -> MountOrder.restsOn(mount, move)))))
                .orElse(moves);
        kept.stream()
                .filter(move -> move.stays() && !move.points().isEmpty() && !applications.isEmpty())
                .forEach(move -> findings.add(Finding.needsConsent(
                        move.group(), VcsCode.MOUNTS_STAY_AWAY, move.to(), move.points(), applications)));
        return kept;
    }

    private List<GroupMove> withApplications(GroupWork work) {
        return work.sequence().moves().stream()
                .map(move -> vcs().map(
                                vcs -> move.withContents(move.contents().withApplications(check(move, work, vcs))))
                        .orElse(move))
                .toList();
    }

    private List<PeerApplication> check(GroupMove move, GroupWork work, Vcs vcs) {
        Optional<ServiceGroup> group = vcs.group(move.group()).filter(ServiceGroup::mounts);
        Optional<Member> peer = group.flatMap(found -> work.pending(vcs)
                        .filter(request -> request.move().equals(move))
                        .flatMap(request -> request.stoppedOn(found).stream())
                        .filter(system -> !system.equals(host))
                        .findFirst())
                .flatMap(this::member);
        return peer.isEmpty() ? List.of() : check(group.orElseThrow(), peer.get(), work, vcs);
    }

    private List<PeerApplication> check(ServiceGroup group, Member peer, GroupWork work, Vcs vcs) {
        Target target = new Target(run.cluster().name(), peer.node());
        Reading<VolumeUsage> usage =
                usageByNode.computeIfAbsent(peer.node(), any -> new ClusterMembers(run).readVolumeUsage(target));
        if (usage instanceof Reading.NotRead<VolumeUsage> failed) {
            findings.add(Finding.needsConsent(peer.node(), OpenVolumeCode.UNREADABLE, failed.why()));
            return List.of();
        }
        List<Holder> holders = HeldVolumes.ofGroup(usage.orElseThrow(), group).allHolders();
        if (holders.isEmpty()) {
            return List.of();
        }
        List<PeerApplication> applications = listApplications(holders, group.name(), peer);
        ResourceClaims claims =
                claimsByNode.computeIfAbsent(peer.node(), any -> GroupPrograms.read(run.runner(), target));
        List<String> others = holders.stream()
                .filter(holder ->
                        !work.stoppedOn(peer.host(), peer.node(), vcs, claims).contains(holder))
                .filter(holder -> !applications.stream().anyMatch(one -> isOf(one.name(), holder)))
                .map(Holder::description)
                .sorted()
                .toList();
        if (!others.isEmpty()) {
            findings.add(Finding.needsConsent(group.name(), VcsCode.USED_ON_PEER, peer.host(), others)
                    .withKind("used on " + peer.host()));
        }
        return applications;
    }

    /** Returns the applications among the holders that run on the peer, and asks for consent to stopping them there. */
    private List<PeerApplication> listApplications(List<Holder> holders, String group, Member peer) {
        Target target = new Target(run.cluster().name(), peer.node());
        List<String> names = run.cluster().applications().stream()
                .filter(application -> application.mayRunOn(peer.node()))
                .filter(application -> holders.stream().anyMatch(holder -> isOf(application.name(), holder)))
                .filter(application -> new Applications(run.runner())
                        .isRunning(target, application)
                        .asOptional()
                        .orElse(false))
                .map(Application::name)
                .toList();
        stopped.addAll(names);
        names.forEach(name -> findings.add(Finding.needsConsent(name, VcsCode.PEER_APPLICATION, group, peer.node())));
        return names.stream()
                .map(name -> new PeerApplication(name, peer.node()))
                .toList();
    }

    static boolean isOf(String application, Holder holder) {
        return StoppedPrograms.ofApplications(List.of(application)).contains(holder);
    }
}
