package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Reading;
import io.quiesce.core.command.Reading.NotRead;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.volumes.VolumeUsage;
import java.util.ArrayList;
import java.util.List;

/** Makes the findings that the operator reads before a node leaves. Has no side effects. */
public final class LeaveFindings {

    /** The kind of the finding that asks for consent to a master leaving without a successor. */
    public static final String LEAVES_AS_MASTER = "leaves as master";

    private final LeaveReadings preflight;
    private final LeavePlan plan;
    private final String node;
    private final List<Finding> findings = new ArrayList<>();

    private LeaveFindings(LeaveReadings preflight, LeavePlan plan) {
        this.preflight = preflight;
        this.plan = plan;
        this.node = plan.node();
    }

    /** All findings, the most severe first. */
    public static List<Finding> find(Cluster cluster, LeaveReadings preflight, LeavePlan plan) {
        LeaveFindings rules = new LeaveFindings(preflight, plan);
        rules.findings.addAll(new ClusterFindings(cluster, preflight.node(), true, preflight.readings()).all());
        Member.joinedAmong(preflight.readings()).forEach(rules::checkSecondProbe);
        preflight.leaving().asOptional().ifPresent(member -> rules.checkNode(cluster, member));
        if (preflight.leaving() instanceof NotRead<Member> node
                && preflight.volumeUsage() instanceof NotRead<VolumeUsage> volumes
                && !node.why().contains(volumes.why())) {
            rules.findings.add(blocks(preflight.node(), OpenVolumeCode.UNREADABLE, volumes.why()));
        }
        rules.checkApplications();
        return rules.findings.stream().sorted().distinct().toList();
    }

    /** The findings for a node that has left already. The others must still be able to spare it. */
    static List<Finding> afterLeave(Cluster cluster, LeaveReadings preflight, LeavePlan plan) {
        LeaveFindings rules = new LeaveFindings(preflight, plan);
        rules.findings.addAll(RemainingFindings.obstacles(cluster, List.of(preflight.node()), preflight.readings()));

        rules.findings.add(informs(preflight.node(), LeaveCode.HAS_LEFT));
        rules.checkApplications();
        return rules.findings.stream().sorted().distinct().toList();
    }

    private void checkNode(Cluster cluster, Member member) {
        if (!member.membership().isMember()) {
            findings.add(
                    blocks(node, LeaveCode.NOT_A_MEMBER, member.membership().stateText()));
            return;
        }
        findings.addAll(new RemainingFindings(cluster, List.of(node), preflight.readings()).all());
        findings.add(actorFinding(member));
        checkMaster(member);
        List<String> ports = GabPortCheck.portsAfterLeave(member);
        if (!ports.isEmpty()) {
            findings.add(needsConsent(node, LeaveCode.GAB_PORTS_STAY_OPEN, ports));
        }
        member.vcs().ifPresent(vcs -> findings.addAll(new GroupFindings(preflight, plan, vcs).all()));
        List<String> groups = plan.moves().stream()
                .filter(GroupMove::leavesNode)
                .map(GroupMove::group)
                .toList();
        StoppedPrograms stopped = member.vcs()
                .map(vcs -> StoppedPrograms.of(vcs, plan.host(), groups, plan.applications(), preflight.claims()))
                .orElseGet(() -> StoppedPrograms.ofApplications(plan.applications()));
        findings.addAll(new VolumeFindings(plan, stopped).all(member, preflight.volumeUsage()));
    }

    /** Blocks unless a second probe shows the same membership as the first, with no reconfiguration in between. */
    private void checkSecondProbe(String name, Member member) {
        Reading<Membership> later = preflight.later().get(name);
        if (later == null) {
            findings.add(blocks(name, LeaveCode.NO_SECOND_PROBE));
        } else if (later instanceof NotRead<Membership> failed) {
            findings.add(blocks(name, LeaveCode.SECOND_PROBE_FAILED, failed.why()));
        } else {
            checkUnchanged(name, member.membership(), later.orElseThrow());
        }
    }

    private void checkUnchanged(String name, Membership before, Membership after) {
        if (!after.sequence().equals(before.sequence())) {
            findings.add(blocks(name, LeaveCode.RECONFIGURED, before.sequence(), after.sequence()));
        } else if (!after.isMember() || !after.isQuiet() || !after.members().equals(before.members())) {
            findings.add(blocks(name, LeaveCode.RECONFIGURATION_BEGAN));
        }
    }

    private Finding actorFinding(Member member) {
        return switch (member.actor()) {
            case VCS -> informs(node, LeaveCode.BY_VCS, plan.cvmGroup());
            case NONE -> findingWithoutMonitor();
            case SERVICEGUARD -> blocks(node, LeaveCode.SERVICEGUARD);
            case UNCLEAR -> blocks(node, LeaveCode.ACTOR_UNCLEAR);
        };
    }

    private Finding findingWithoutMonitor() {
        for (Member other : Member.answeredAmong(preflight.others()).values()) {
            if (other.actor() != Actor.NONE) {
                return blocks(node, LeaveCode.MONITOR_ONLY_ON, other.node());
            }
        }
        return informs(node, LeaveCode.WITHOUT_MONITOR);
    }

    private void checkMaster(Member member) {
        boolean masterById =
                member.membership().nodeId().equals(member.membership().masterId());
        if (masterById != member.isMaster() && member.mode().configd()) {
            findings.add(blocks(node, LeaveCode.MASTER_UNCLEAR));
        } else if (!plan.newMaster().isEmpty()) {
            findings.add(informs(node, LeaveCode.HANDS_MASTER_TO, plan.newMaster()));
        } else if (member.isMaster() && !LeavePlan.canHandMasterOn(member)) {
            findings.add(needsConsent(
                            node, LeaveCode.PROTOCOL_TOO_OLD, member.protocol().orElse(0), LeavePlan.MASTER_PROTOCOL)
                    .withKind(LEAVES_AS_MASTER));
        } else if (member.isMaster()) {
            findings.add(blocks(node, LeaveCode.NO_SUCCESSOR));
        }
    }

    private void checkApplications() {
        plan.applications().forEach(name -> findings.add(informs(node, LeaveCode.APPLICATION_IS_HALTED, name)));
        preflight
                .unknown()
                .forEach((name, why) -> findings.add(blocks(node, LeaveCode.APPLICATION_UNKNOWN, name, why)));
    }
}
