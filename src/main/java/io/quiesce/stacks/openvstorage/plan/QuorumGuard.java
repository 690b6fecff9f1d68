package io.quiesce.stacks.openvstorage.plan;

import io.quiesce.core.facts.Finding;
import io.quiesce.stacks.openvstorage.node.ArakoonCluster;
import io.quiesce.stacks.openvstorage.node.ArakoonMember;
import io.quiesce.stacks.openvstorage.node.Quorum;
import io.quiesce.stacks.openvstorage.node.QuorumVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a node may be stopped. Without the node, strictly more than half of the members of every Arakoon
 * cluster must stay healthy. Refuses if that cannot be established. Pure.
 */
public final class QuorumGuard {

    private static final String NO_ARAKOON = "No Arakoon cluster was found, so quorum cannot be checked.";

    private QuorumGuard() {}

    /**
     * Decides about one node, whatever its role. If an Arakoon cluster has already lost its majority, even an extra
     * node must stay on.
     *
     * @param clusters a fresh result of {@code ArakoonCensus.count}
     */
    public static QuorumVerdict decide(List<ArakoonCluster> clusters, String node) {
        if (clusters.isEmpty()) {
            return new QuorumVerdict.MustStayOn(NO_ARAKOON);
        }
        Map<String, Quorum> remaining = new TreeMap<>();
        Set<String> unproved = new TreeSet<>();
        List<String> reasons = new ArrayList<>();
        for (ArakoonCluster cluster : clusters) {
            Quorum quorum = cluster.quorumWithout(node);
            remaining.put(cluster.name(), quorum);
            unproved.addAll(cluster.unproved());
            if (!quorum.holds()) {
                reasons.add(majorityLost(cluster, quorum, node));
            }
        }
        unproved.remove(node);
        return reasons.isEmpty()
                ? new QuorumVerdict.Allowed(remaining, unproved)
                : new QuorumVerdict.MustStayOn(String.join(" ", reasons));
    }

    /** Returns a note with the counts, or a blocking finding with the reason for the refusal. */
    public static Finding finding(QuorumVerdict verdict, String node) {
        if (!(verdict instanceof QuorumVerdict.Allowed allowed)) {
            return Finding.blocks(node, NodeStopCode.QUORUM_AT_RISK, ((QuorumVerdict.MustStayOn) verdict).why());
        }
        List<String> counts = new ArrayList<>();
        new TreeMap<>(allowed.remaining())
                .forEach((name, quorum) ->
                        counts.add("%s %d of %d".formatted(name, quorum.healthy(), quorum.members())));
        return Finding.informs(node, NodeStopCode.QUORUM_KEPT, node, counts);
    }

    /** Returns the counts as a sentence, or the reason for the refusal. */
    public static String sentence(QuorumVerdict verdict, String node) {
        return finding(verdict, node).text();
    }

    private static String majorityLost(ArakoonCluster cluster, Quorum left, String node) {
        String troubles = cluster.unhealthyMembers()
                .filter(member -> !member.node().equals(node))
                .map(ArakoonMember::troubleSentence)
                .collect(Collectors.joining("; "));
        String details = troubles.isEmpty() ? "" : " (" + troubles + ")";
        return "Without %s, %d of %d members of the Arakoon cluster %s would be healthy, and at least %d must be%s."
                .formatted(node, left.healthy(), left.members(), cluster.name(), left.members() / 2 + 1, details);
    }
}
