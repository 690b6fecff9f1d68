package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.GroupLink;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupPlanner;
import io.quiesce.stacks.vxvm.vcs.ServiceGroup;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Makes the VCS findings for a leave, from service groups, stuck resources and cluster attributes. */
final class GroupFindings {

    private static final Set<String> ACTIVE = Set.of("ONLINE", "PARTIAL", "STARTING", "STOPPING");

    private final LeavePlan plan;
    private final String host;
    private final Vcs vcs;
    private final List<GroupMove> ifSwitched;
    private final List<Finding> findings = new ArrayList<>();

    GroupFindings(LeaveReadings preflight, LeavePlan plan, Vcs vcs) {

        this.plan = plan;
        this.host = plan.host();
        this.vcs = vcs;
        List<String> members = Member.joinedAmong(preflight.others()).values().stream()
                .filter(member -> plan.survivors().contains(member.node()))
                .map(Member::host)
                .toList();
        this.ifSwitched = GroupPlanner.plan(vcs, host, members, true, Set.of());
    }

    List<Finding> all() {
        checkEngine();
        checkAttributes();
        vcs.cvm().ifPresent(this::checkCvmGroup);
        plan.moves().forEach(move -> vcs.group(move.group()).ifPresent(group -> checkMove(move, group)));
        return findings;
    }

    private void checkEngine() {
        String state = vcs.systems().getOrDefault(host, "unknown");
        if (!state.equals("RUNNING")) {
            findings.add(blocks(plan.node(), VcsCode.ENGINE_NOT_RUNNING, state));
        }
        for (String system : vcs.frozenSystems()) {
            findings.add(
                    system.equals(host)
                            ? needsConsent(plan.node(), VcsCode.SYSTEM_FROZEN)
                            : informs(system, VcsCode.OTHER_SYSTEM_FROZEN));
        }
        vcs.troubles().forEach(trouble -> findings.add(trouble.finding()));
    }

    private void checkAttributes() {
        if (!vcs.engineShutdown().isEmpty() && !vcs.engineShutdown().equals("Enable")) {
            VcsCode code = vcs.engineShutdown().startsWith("Prompt")
                    ? VcsCode.ENGINE_SHUTDOWN_PROMPTS
                    : VcsCode.ENGINE_SHUTDOWN_REFUSES;
            findings.add(informs(plan.cluster(), code, vcs.engineShutdown()));
        }
        List<String> deporting = vcs.deporting().stream().sorted().toList();
        if (!deporting.isEmpty()) {
            findings.add(needsConsent(plan.cluster(), VcsCode.DEPORTS_ON_OFFLINE, deporting));
        }
    }

    private void checkCvmGroup(ServiceGroup group) {
        if (group.frozen()) {
            findings.add(blocks(group.name(), VcsCode.CVM_FROZEN));
        }
        if (group.isMoving(host)) {
            findings.add(blocks(group.name(), VcsCode.CVM_MOVING));
        } else if (group.flags(host).stream().noneMatch(Set.of("ONLINE", "PARTIAL")::contains)) {
            findings.add(blocks(group.name(), VcsCode.CVM_NOT_ONLINE, group.stateText(host)));
        }
    }

    private void checkMove(GroupMove move, ServiceGroup group) {
        checkContents(move, group);
        if (move.isOfCvm()) {
            return;
        }
        String system = move.origin(host);
        if (group.frozen()) {
            findings.add(blocks(group.name(), VcsCode.FROZEN));
        }
        if (group.isMoving(system)) {
            findings.add(blocks(group.name(), VcsCode.MOVING, group.stateText(system)));
        } else if (group.flags(system).stream().noneMatch(ACTIVE::contains)) {
            findings.add(blocks(group.name(), VcsCode.STATE_UNKNOWN, group.stateText(system)));
        } else if (!group.resources().toStart(system).isEmpty()) {
            findings.add(needsConsent(
                    group.name(), VcsCode.PARTLY_ONLINE, group.resources().toStart(system)));
        }
        checkDisabledSystems(group);
        checkRefusingSystems(move, group);
        checkParents(group);
        checkOuterMounts(move, group);
        checkDestination(move, group);
    }

    private void checkContents(GroupMove move, ServiceGroup group) {
        if (move.stopsPrograms() && group.mounts()) {
            findings.add(informs(
                    group.name(), VcsCode.PROGRAMS_FIRST, move.contents().programs()));
        }
        if (move.isOfCvm() && group.mounts()) {
            findings.add(informs(group.name(), VcsCode.CVM_MOUNTS_LAST, move.points()));
        }
        List<String> between =
                group.resources().programsBetweenMounts(move.contents().online());
        if (!between.isEmpty()) {
            findings.add(needsConsent(group.name(), VcsCode.PROGRAMS_BETWEEN_MOUNTS, between));
        }
        List<String> onTop = plan.mounts().stream()
                .filter(mount -> MountOrder.restsOn(mount, move))
                .map(ClusterMount::point)
                .toList();
        if (!onTop.isEmpty() && (move.stopsPrograms() || !move.mounts())) {
            findings.add(blocks(move.group(), VcsCode.MOUNT_IN_THE_WAY, onTop));
        }
    }

    private void checkOuterMounts(GroupMove move, ServiceGroup group) {
        plan.moves().stream()
                .filter(outer -> !move.to().isEmpty()
                        && outer.leavesNode()
                        && !outer.to().isEmpty())
                .filter(outer -> move.leavesNode()
                        && !outer.equals(move)
                        && !move.waitsFor().contains(outer.group()))
                .filter(outer ->
                        vcs.group(outer.group()).filter(group::mountsBelow).isPresent())
                .forEach(outer -> findings.add(blocks(group.name(), VcsCode.NESTED_WITHOUT_LINK, outer.group())));
    }

    private void checkDisabledSystems(ServiceGroup group) {
        if (!group.parallel() && !group.autoDisabledOn().isEmpty()) {
            findings.add(
                    blocks(group.name(), VcsCode.AUTO_DISABLED, List.copyOf(new TreeSet<>(group.autoDisabledOn()))));
        }
        if (!group.parallel() && !group.disabledOn().isEmpty()) {
            findings.add(informs(group.name(), VcsCode.DISABLED_ON, List.copyOf(new TreeSet<>(group.disabledOn()))));
        }
    }

    /** Says why the group passes over a system that it prefers, unless another finding does. */
    private void checkRefusingSystems(GroupMove move, ServiceGroup group) {
        if (group.parallel() || !move.leavesNode() || !group.autoDisabledOn().isEmpty()) {
            return;
        }
        group.systems().stream()
                .takeWhile(system -> !system.equals(move.to()))
                .filter(system -> !system.equals(host) && vcs.runsOn(system))
                .filter(system -> !vcs.frozenSystems().contains(system)
                        && !group.disabledOn().contains(system))
                .forEach(system -> vcs.obstacleToStart(group, system, arrivingOn(system))
                        .ifPresent(
                                reason -> findings.add(informs(group.name(), VcsCode.TARGET_REFUSED, system, reason))));
    }

    private List<String> arrivingOn(String system) {
        return plan.moves().stream()
                .filter(move -> move.to().equals(system))
                .map(GroupMove::group)
                .toList();
    }

    /**
     * Blocks if the group has a firm parent that the run cannot stop first. That is the CVM group, which stops last, or
     * a parent on another system with a site dependency, which might not be able to start again.
     */
    private void checkParents(ServiceGroup child) {
        for (ServiceGroup parent : vcs.groups()) {
            boolean isElsewhere = !child.parallel() && !child.activeSystems().containsAll(parent.activeSystems());
            if (parent.requires().contains(child.name())
                    && parent.linksTo(child)
                            .anyMatch(link -> link.firm()
                                    && (parent.isCvm()
                                            || (isElsewhere && link.location() == GroupLink.Location.SITE)))) {
                findings.add(blocks(child.name(), VcsCode.PARENT_STAYS, parent.name()));
            }
        }
    }

    private void checkDestination(GroupMove move, ServiceGroup group) {
        String name = group.name();
        if (group.isClusterService() && (move.to().isEmpty() || move.restarts())) {
            findings.add(blocks(name, VcsCode.CLUSTER_SERVICE_STAYS));
        } else if (move.to().isEmpty()) {
            checkOutage(move, group);
        } else if (!move.leavesNode()) {
            findings.add(needsConsent(name, VcsCode.RESTARTED_FOR_CHILDREN, move.from(), move.waitsFor()));
        } else if (move.restarts()) {
            findings.add(informs(name, VcsCode.FOLLOWS_CHILDREN, move.waitsFor(), move.to()));
        } else {
            findings.add(informs(name, VcsCode.SWITCHED_TO, move.to()));
        }
    }

    private void checkOutage(GroupMove move, ServiceGroup group) {
        if (!move.leavesNode()) {
            findings.add(needsConsent(group.name(), VcsCode.STOPPED_FOR_CHILDREN, move.waitsFor(), move.from()));
        }
        List<String> stopped = plan.moves().stream()
                .filter(other ->
                        other.group().equals(group.name()) && other.to().isEmpty())
                .map(other -> other.origin(host))
                .toList();
        List<String> remaining = group.systems().stream()
                .filter(system -> move.runsOn(group, system) && !stopped.contains(system))
                .toList();
        if (remaining.isEmpty()) {
            findings.add(needsConsent(
                    group.name(), couldSwitch(group) ? VcsCode.OFFLINE_AS_ASKED : VcsCode.NOBODY_TAKES_OVER));
        } else if (move.leavesNode()) {
            findings.add(informs(group.name(), VcsCode.KEEPS_RUNNING_ON, remaining));
        }
    }

    private boolean couldSwitch(ServiceGroup group) {
        return ifSwitched.stream()
                .anyMatch(move -> move.group().equals(group.name())
                        && move.leavesNode()
                        && !move.to().isEmpty());
    }
}
