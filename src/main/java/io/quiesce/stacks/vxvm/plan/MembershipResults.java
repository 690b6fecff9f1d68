package io.quiesce.stacks.vxvm.plan;

import static io.quiesce.core.facts.CheckStatus.CRITICAL;
import static io.quiesce.core.facts.CheckStatus.OK;
import static io.quiesce.core.facts.CheckStatus.UNKNOWN;
import static io.quiesce.core.facts.CheckStatus.WARNING;

import io.quiesce.core.command.Reading;
import io.quiesce.core.facts.CheckReport;
import io.quiesce.core.facts.CheckResult;
import io.quiesce.core.facts.Naming;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.vxvm.Vxvm;
import io.quiesce.stacks.vxvm.cluster.GabPortCheck;
import io.quiesce.stacks.vxvm.cluster.Member;
import io.quiesce.stacks.vxvm.cluster.MembershipState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Judges which nodes are members.
 *
 * @param readings the probe result of each node that answers on SSH
 * @param isAnySilent whether another node is silent without being known to be off; it may still be a member
 * @param notPutBack the nodes from which a leave took something that no rejoin has put back
 * @param draining those of them whose leave is at work and has not yet asked them to leave
 * @param awaitsRestart whether a shutdown of the cluster has left something to put back
 */
public record MembershipResults(
        String cluster,
        Map<String, Reading<Member>> readings,
        boolean isAnySilent,
        Set<String> notPutBack,
        Set<String> draining,
        boolean awaitsRestart) {

    private static final String MEMBERSHIP = "CVM membership";
    private static final Remedy RESTART = new Remedy(Vxvm.RESTART, null);

    public List<CheckResult> all() {
        Map<String, Member> members = Member.joinedAmong(readings);
        List<CheckResult> results = new ArrayList<>(List.of(checkCluster(List.copyOf(members.keySet()))));
        new TreeMap<>(readings).forEach((node, reading) -> {
            if (reading instanceof Reading.NotRead<Member> failed) {
                results.add(new CheckReport(MEMBERSHIP + " of " + node, node)
                        .node(node, "CVM unknown")
                        .line(failed.why())
                        .advice("Run vxclustadm -v nodestate there.")
                        .build(WARNING, "The state of CVM on %s cannot be read.".formatted(node)));
            } else if (!members.containsKey(node)) {
                results.addAll(checkOutsider(reading.orElseThrow(), !members.isEmpty()));
            } else if (draining.contains(node)) {
                results.add(new CheckReport(MEMBERSHIP + " of " + node, node)
                        .node(node, "being drained")
                        .build(WARNING, node + " is being drained."));
            } else if (notPutBack.contains(node)) {
                results.add(new CheckReport(MEMBERSHIP + " of " + node, node)
                        .node(node, "not restored")
                        .remedy(remedy(node))
                        .advice("Restore the groups, mounts and applications that were stopped or moved for its leave.")
                        .build(WARNING, "%s is a member, but its services have not been restored.".formatted(node)));
            }
        });
        return results;
    }

    private Remedy remedy(String node) {
        return awaitsRestart ? RESTART : new Remedy(Vxvm.REJOIN, node);
    }

    private CheckResult checkCluster(List<String> members) {
        CheckReport report = new CheckReport(MEMBERSHIP, cluster);
        if (!members.isEmpty()) {
            int count = members.size();
            return report.build(
                    OK, Naming.counted(count, "node") + Naming.verb(count, " is a CVM member.", " are CVM members."));
        }
        boolean isSure = !isAnySilent && Member.answeredAmong(readings).size() == readings.size();
        return isSure
                ? report.remedy(RESTART).advice("Restart the cluster.").build(CRITICAL, "No node is a CVM member.")
                : report.build(UNKNOWN, "No node that could be read is a CVM member.");
    }

    private List<CheckResult> checkOutsider(Member outsider, boolean canRejoin) {
        String node = outsider.node();
        CheckReport report = new CheckReport(MEMBERSHIP + " of " + node, node);
        if (outsider.membership().state() != MembershipState.OUT) {
            String state = outsider.membership().stateText();
            return List.of(report.node(node, state).build(WARNING, "%s is %s.".formatted(node, state)));
        }
        if (canRejoin) {
            report.remedy(remedy(node)).advice("Bring it back into the cluster.");
        }
        List<CheckResult> results = new ArrayList<>();
        results.add(report.node(node, "left the cluster").build(WARNING, node + " has left the cluster."));
        GabPortCheck.warning(outsider)
                .map(warning -> new CheckReport("GAB ports of " + node, node)
                        .node(node, "GAB ports open")
                        .remedy(new Remedy(Vxvm.STOP_NODE, node))
                        .advice(warning)
                        .build(WARNING, node + " still has GAB ports open."))
                .ifPresent(results::add);
        return results;
    }
}
