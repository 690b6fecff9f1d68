package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.Finding.blocks;
import static io.quiesce.core.facts.Finding.needsConsent;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.core.facts.FindingSeverity;
import io.quiesce.inventory.Cluster;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.vcs.Vcs;
import io.quiesce.stacks.vxvm.volumes.Layout;
import io.quiesce.stacks.vxvm.volumes.Plex;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides whether the cluster can spare the nodes that are about to leave. The plan of a leave and the check before
 * each disruption make the same findings. So an approved warning stays accepted, and a new one stops the run. Pure.
 */
public final class RemainingFindings {

    private final Cluster cluster;
    private final Collection<String> going;
    private final Map<String, Reading<Member>> readings;
    private final Map<String, Member> remaining;
    private final List<Finding> findings = new ArrayList<>();

    /** @param readings the probe result of each inventory node, including those that go */
    RemainingFindings(Cluster cluster, Collection<String> going, Map<String, Reading<Member>> readings) {
        this.cluster = cluster;
        this.going = going;
        this.readings = readings;
        this.remaining = Member.joinedAmong(readings);
        remaining.keySet().removeAll(going);
    }

    /**
     * Returns what speaks against a disruption of these nodes now, the most severe first. Their own state does not
     * count, because they may have left or be down already.
     */
    public static List<Finding> obstacles(
            Cluster cluster, Collection<String> going, Map<String, Reading<Member>> readings) {
        Stream<Finding> ofCluster = going.stream()
                .flatMap(node -> new ClusterFindings(cluster, node, true, readings).all().stream())
                .filter(finding -> !going.contains(finding.subject()));
        return Stream.concat(ofCluster, new RemainingFindings(cluster, going, readings).all().stream())
                .filter(finding -> finding.severity() != FindingSeverity.INFORMS)
                .sorted()
                .distinct()
                .toList();
    }

    List<Finding> all() {
        checkMembers();
        remaining.values().forEach(this::checkServiceGroups);
        Layout layout = Member.layoutOf(remaining.values());
        layout.plexes().forEach((volume, plexes) -> checkMirrors(layout, volume, plexes));
        return findings;
    }

    /** A silent node that a member still counts is left to {@link ClusterFindings}, which blocks for it. */
    private void checkMembers() {
        int counted = remaining.size();
        for (String node : cluster.nodeNames()) {
            if (going.contains(node) || remaining.containsKey(node)) {
                continue;
            }
            if (isSilentMember(node)) {
                counted++;
            } else {
                findings.add(needsConsent(node, RemainingCode.OTHER_NODE_IS_OUT));
            }
        }
        for (String node : going) {
            if (counted == 0) {
                findings.add(blocks(node, LeaveCode.LAST_MEMBER));
            } else if (counted == 1) {
                findings.add(needsConsent(node, LeaveCode.ONE_SURVIVOR));
            }
        }
    }

    private boolean isSilentMember(String node) {
        return !(readings.get(node) instanceof Reading.Read<Member>)
                && Member.joinedAmong(readings).values().stream()
                        .flatMap(member -> member.ids().joined().stream())
                        .anyMatch(entry -> ClusterFindings.isHostOf(cluster, entry.host(), node));
    }

    private void checkServiceGroups(Member member) {
        member.vcs().map(Vcs::groups).orElse(List.of()).stream()
                .filter(group -> group.flags(member.host()).contains("FAULTED"))
                .forEach(group -> findings.add(needsConsent(group.name(), RemainingCode.GROUP_FAULTED, member.node())));
    }

    /**
     * Reports the mirrors that the remaining members cannot use. Both findings about a plex share one kind: whoever
     * accepts that the plex will be detached has also accepted that it is stale afterwards.
     */
    private void checkMirrors(Layout layout, String volume, List<Plex> plexes) {
        if (plexes.stream().noneMatch(layout::holds)) {
            findings.add(blocks(volume, RemainingCode.LAST_MIRROR, going));
        }
        for (Plex plex : plexes) {
            if (!layout.holds(plex)) {
                Finding finding = plex.isCurrent()
                        ? needsConsent(volume, RemainingCode.MIRROR_GOES, plex.name())
                        : needsConsent(volume, RemainingCode.MIRROR_NOT_CURRENT, plex.name(), plex.stateText());
                findings.add(finding.withKind("plex " + plex.name()));
            }
        }
    }
}
