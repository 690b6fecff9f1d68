package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.informs;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Membership;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import io.quiesce.stacks.vxvm.vcs.GroupMove;
import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.vcs.GroupSequence;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.vcs.VcsCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes the findings that the operator reads before a node rejoins. Has no side effects. */
public final class JoinFindings {

    private final String node;
    private final Collection<Member> members;
    private final List<Finding> findings = new ArrayList<>();

    private JoinFindings(String node, Collection<Member> members) {
        this.node = node;
        this.members = members;
    }

    /**
     * Returns all findings, the most severe first.
     *
     * @param node the joining node
     * @param readings the probe result of each inventory node, including {@code node}
     * @param somethingIsToBePutBack whether a recorded leave of the node has not been undone yet
     */
    public static List<Finding> find(
            Cluster cluster, String node, Map<String, Reading<Member>> readings, boolean somethingIsToBePutBack) {
        Map<String, Member> members = Member.joinedAmong(readings);
        members.keySet()
                .removeIf(name -> name.equals(node) || cluster.node(name).isEmpty());
        JoinFindings rules = new JoinFindings(node, members.values());
        rules.findings.addAll(new ClusterFindings(cluster, node, false, readings).all());
        if (members.isEmpty()) {
            rules.findings.add(blocks(cluster.name(), JoinCode.NO_MEMBER));
        }
        if (readings.get(node) instanceof Reading.Read<Member> own) {
            rules.checkNode(own.value(), somethingIsToBePutBack);
        }
        rules.findings.add(informs(cluster.name(), JoinCode.DISKS_PAUSE));
        return rules.findings.stream().sorted().distinct().toList();
    }

    /**
     * Like {@link #find}, for a node that does not answer and that the run switches on. That is blocked while a member
     * still counts it.
     *
     * @param host its host name; empty if that is not known
     */
    public static List<Finding> findWhileOff(
            Cluster cluster, String node, String host, Map<String, Reading<Member>> readings) {
        Collection<Member> members = Member.joinedAmong(readings).values();
        JoinFindings rules = new JoinFindings(node, members);
        rules.findings.addAll(find(cluster, node, readings, true));
        if (members.stream()
                .flatMap(member -> member.ids().joined().stream())
                .noneMatch(entry -> ClusterFindings.isHostOf(cluster, entry.host(), node))) {
            rules.findings.replaceAll(finding ->
                    CvmCode.NODE_IS_SILENT.id().equals(finding.code()) ? informs(node, JoinCode.IS_OFF) : finding);
        }
        switch (Actor.ofCluster(members)) {
            case SERVICEGUARD -> rules.findings.add(blocks(node, JoinCode.SERVICEGUARD));
            case UNCLEAR -> rules.findings.add(blocks(node, JoinCode.ACTOR_UNCLEAR));
            case VCS, NONE -> {}
        }
        if (!host.isEmpty()) {
            rules.checkNotFrozen(host);
            members.stream().flatMap(other -> other.vcs().stream()).forEach(vcs -> rules.checkVcs(vcs, host));
        }
        return rules.findings.stream().sorted().distinct().toList();
    }

    /** Asks for consent to the restart of each group that belongs to another node. */
    public static List<Finding> findGroupRestarts(List<GroupMove> moves) {
        return Stream.of(true, false)
                .flatMap(mounts -> new GroupSequence(moves, "").returning(mounts).stream())
                .filter(request -> request.kind() == GroupRequest.Kind.STOP_FOR_RETURN)
                .map(GroupRequest::move)
                .filter(move -> !move.leavesNode())
                .map(move ->
                        Finding.needsConsent(move.group(), VcsCode.RESTARTED_FOR_RETURN, move.waitsFor(), move.from()))
                .toList();
    }

    private void checkNode(Member member, boolean somethingIsToBePutBack) {
        Membership membership = member.membership();
        checkNotFrozen(member.host());
        if (membership.isMember()) {
            // VCS joins a node automatically at boot, but does not undo the other changes of the leave
            findings.add(
                    somethingIsToBePutBack
                            ? informs(node, JoinCode.JOINED_BY_ITSELF)
                            : blocks(node, JoinCode.MEMBER_ALREADY));
            return;
        }
        if (membership.state() == MembershipState.OUT && !membership.reason().isEmpty()) {
            findings.add(informs(node, JoinCode.LAST_REASON, membership.reason()));
        }
        findings.add(actorFinding(member));
        members.stream().flatMap(other -> other.vcs().stream()).forEach(vcs -> checkVcs(vcs, member.host()));
    }

    private void checkNotFrozen(String host) {
        if (members.stream()
                .flatMap(other -> other.vcs().stream())
                .anyMatch(vcs -> vcs.frozenSystems().contains(host))) {
            findings.add(blocks(node, VcsCode.SYSTEM_FROZEN));
        }
    }

    private Finding actorFinding(Member member) {
        return switch (Actor.forJoin(member, members)) {
            case VCS -> informs(node, member.actor() == Actor.VCS ? JoinCode.BY_VCS : JoinCode.VCS_STARTS_FIRST);
            case NONE ->
                members.stream().anyMatch(other -> other.actor() != Actor.NONE)
                        ? blocks(node, JoinCode.MONITOR_ONLY_ON_MEMBERS)
                        : informs(node, JoinCode.WITHOUT_MONITOR);
            case SERVICEGUARD -> blocks(node, JoinCode.SERVICEGUARD);
            case UNCLEAR -> blocks(node, JoinCode.ACTOR_UNCLEAR);
        };
    }

    private void checkVcs(Vcs vcs, String host) {
        vcs.troubles().forEach(trouble -> findings.add(trouble.finding()));
        vcs.cvm().ifPresent(cvm -> {
            if (cvm.frozen()) {
                findings.add(blocks(cvm.name(), JoinCode.CVM_FROZEN));
            }
            if (!cvm.mayRunOn(host)) {
                findings.add(blocks(cvm.name(), JoinCode.NOT_IN_SYSTEM_LIST, host));
            }
        });
    }
}
