package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupOrder;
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

    private final LeaveSurvey survey;
    private final LeavePlan plan;
    private final String host;
    private final Vcs vcs;
    private final List<Finding> findings = new ArrayList<>();

    GroupFindings(LeaveSurvey survey, LeavePlan plan, Vcs vcs) {
        this.survey = survey;
        this.plan = plan;
        this.host = plan.host();
        this.vcs = vcs;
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
            findings.add(blocks(group.name(), VcsCode.CVM_NOT_ONLINE, flagsText(group)));
        }
        checkMountsOfCvmGroup(group);
        if (!group.programTypes().isEmpty()) {
            findings.add(needsConsent(group.name(), VcsCode.CVM_HAS_PROGRAMS, group.programTypes()));
        }
    }

    /** Oracle RAC clusters may keep their voting disk, a shared Oracle home and listeners in the CVM group. */
    private void checkMountsOfCvmGroup(ServiceGroup group) {
        List<String> mounted = survey.mounts().stream()
                .map(ClusterMount::point)
                .filter(group.mountPoints()::contains)
                .sorted()
                .toList();
        if (!mounted.isEmpty()) {
            findings.add(blocks(group.name(), VcsCode.CVM_HAS_MOUNTS, mounted));
        }
    }

    private void checkMove(GroupMove move, ServiceGroup group) {
        if (group.frozen()) {
            findings.add(blocks(group.name(), VcsCode.FROZEN));
        }
        if (group.isMoving(host)) {
            findings.add(blocks(group.name(), VcsCode.MOVING, flagsText(group)));
        } else if (group.flags(host).stream().noneMatch(ACTIVE::contains)) {
            findings.add(blocks(group.name(), VcsCode.STATE_UNKNOWN, flagsText(group)));
        }
        if (group.mixesProgramsAndMounts()) {
            findings.add(needsConsent(group.name(), VcsCode.PROGRAMS_AND_MOUNTS));
        }
        if (move.mounts() && (group.mixesProgramsAndMounts() || !group.mounts())) {
            findings.add(needsConsent(group.name(), VcsCode.HALTED_AFTER_DRAIN));
        }
        checkDestination(move, group);
    }

    private void checkDestination(GroupMove move, ServiceGroup group) {
        if (group.isClusterService() && (move.to().isEmpty() || move.mounts())) {
            findings.add(blocks(group.name(), VcsCode.CLUSTER_SERVICE_STAYS));
            return;
        }
        if (!move.to().isEmpty()) {
            findings.add(informs(group.name(), VcsCode.SWITCHED_TO, move.to()));
            return;
        }
        List<String> elsewhere = group.systems().stream()
                .filter(system -> !system.equals(host) && group.isOnline(system))
                .toList();
        if (!elsewhere.isEmpty()) {
            findings.add(informs(group.name(), VcsCode.KEEPS_RUNNING_ON, elsewhere));
        } else if (canMove(group)) {
            findings.add(informs(group.name(), VcsCode.OFFLINE_AS_ASKED));
        } else {
            findings.add(needsConsent(group.name(), VcsCode.NOBODY_TAKES_OVER));
        }
    }

    private boolean canMove(ServiceGroup group) {
        List<String> members = Member.joinedAmong(survey.others()).values().stream()
                .filter(member -> plan.survivors().contains(member.node()))
                .map(Member::host)
                .toList();
        return new GroupOrder(vcs, host).successor(group, members).isPresent();
    }

    private String flagsText(ServiceGroup group) {
        return group.flags(host).isEmpty() ? "no state" : String.join("|", new TreeSet<>(group.flags(host)));
    }
}
