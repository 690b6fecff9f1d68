package io.quiesce.stacks.vxvm.plan;

import io.quiesce.core.command.CommandResult.Exited;
import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.vxvm.cluster.Actor;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.Recovery;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Makes the findings for the restart of a whole cluster. Pure. */
public final class RestartFindings {

    private RestartFindings() {}

    /**
     * @param readings the probe result of each node that the run starts
     * @param takenOut the nodes that a run for one node has taken out
     * @param hasShutdown whether a shutdown has left something to put back
     */
    public static List<Finding> find(
            String cluster,
            Map<String, Reading<Member>> readings,
            Collection<String> takenOut,
            boolean hasShutdown,
            boolean hasGroups) {
        List<Finding> findings = new ArrayList<>();
        readings.forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<Member> failed && failed.result() instanceof Exited) {
                findings.add(Finding.needsConsent(node, CvmCode.NODE_IS_SILENT, failed.why()));
            }
            if (takenOut.contains(node)) {
                findings.add(Finding.needsConsent(node, RestartCode.WAS_OUT));
            }
        });
        for (Member member : Member.answeredAmong(readings).values()) {
            if (member.actor() == Actor.SERVICEGUARD && !member.membership().isMember()) {
                findings.add(Finding.blocks(member.node(), JoinCode.SERVICEGUARD));
            }
        }
        if (hasGroups) {
            findings.add(Finding.informs(cluster, RestartCode.GROUPS_STAY));
        } else if (!hasShutdown && Member.joinedAmong(readings).size() < readings.size()) {
            findings.add(Finding.informs(cluster, RestartCode.NO_SHUTDOWN));
        }
        List<String> recovering = Recovery.of(readings).volumes().stream()
                .map(Recovery.Recovering::key)
                .toList();
        if (!recovering.isEmpty()) {
            findings.add(Finding.informs(cluster, RestartCode.RECOVERY, recovering));
        }
        return findings;
    }
}
