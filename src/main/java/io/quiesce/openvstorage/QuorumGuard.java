package io.quiesce.openvstorage;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Decides whether a server may be stopped. Without the server, strictly more than half of the members of every Arakoon
 * cluster must stay healthy. Refuses if that cannot be established. Pure.
 */
public final class QuorumGuard {

    private QuorumGuard() {}

    /**
     * The numbers for one Arakoon cluster.
     *
     * @param arakoon its name
     * @param members how many belong to it
     * @param healthy how many are healthy now
     * @param left how many are healthy without the server
     * @param needed the least that must be left
     */
    public record MemberCount(String arakoon, int members, int healthy, int left, int needed) {
        boolean enough() {
            return new Quorum(members, left).holds();
        }
    }

    /**
     * Decides about one server, whatever its role. If an Arakoon cluster has already lost its majority, even an extra
     * node must stay on.
     *
     * @param clusters a fresh result of {@link ArakoonCensus#count}
     * @param node the name of the server
     */
    public static QuorumVerdict decide(List<ArakoonCluster> clusters, String node) {
        if (clusters.isEmpty()) {
            return new QuorumVerdict.MustStayOn(
                    List.of(), "No Arakoon cluster was found, so whether one keeps its majority is not known.");
        }
        List<MemberCount> numbers = new ArrayList<>();
        List<String> reasons = new ArrayList<>();
        for (ArakoonCluster cluster : clusters) {
            MemberCount count = count(cluster, node);
            numbers.add(count);
            if (!count.enough()) {
                reasons.add(reason(cluster, count, node));
            }
        }
        if (!reasons.isEmpty()) {
            return new QuorumVerdict.MustStayOn(numbers, String.join(" ", reasons));
        }
        Set<String> unproved = new TreeSet<>();
        clusters.forEach(cluster -> unproved.addAll(cluster.unproved()));
        unproved.remove(node);
        return new QuorumVerdict.Allowed(numbers, unproved);
    }

    /** Returns the counts as a sentence, or the reason for the refusal. */
    public static String sentence(QuorumVerdict verdict, String node) {
        if (verdict instanceof QuorumVerdict.MustStayOn refused) {
            return refused.why();
        }
        String counts = verdict.numbers().stream()
                .map(count -> "%s %d of %d".formatted(count.arakoon(), count.left(), count.members()))
                .collect(Collectors.joining(", "));
        return "Without %s, more than half stay healthy in every Arakoon cluster: %s.".formatted(node, counts);
    }

    private static MemberCount count(ArakoonCluster cluster, String node) {
        Quorum now = cluster.quorum();
        int left = cluster.quorumWithout(node).healthy();
        return new MemberCount(cluster.name(), now.members(), now.healthy(), left, now.members() / 2 + 1);
    }

    private static String reason(ArakoonCluster cluster, MemberCount count, String node) {
        String troubles = cluster.unhealthyMembers()
                .filter(member -> !member.node().equals(node))
                .map(ArakoonMember::troubleSentence)
                .collect(Collectors.joining("; "));
        String details = troubles.isEmpty() ? "" : " (" + troubles + ")";
        return "Without %s, %d of %d members of the Arakoon cluster %s would be healthy, and at least %d must be%s."
                .formatted(node, count.left(), count.members(), count.arakoon(), count.needed(), details);
    }
}
