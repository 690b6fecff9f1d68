package io.quiesce.openvstorage.shutdown;

import io.quiesce.openvstorage.arakoon.ArakoonCluster;
import io.quiesce.openvstorage.arakoon.Quorum;
import io.quiesce.openvstorage.arakoon.QuorumVerdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Decides whether a server may be stopped. Without the server, strictly more than half of the members of every Arakoon
 * cluster must stay healthy. Refuses if that cannot be established. Pure.
 */
public final class QuorumGuard {

    private QuorumGuard() {}

    /**
     * Decides about one server, whatever its role. If an Arakoon cluster has already lost its majority, even an extra
     * node must stay on.
     *
     * @param clusters a fresh result of {@code ArakoonCensus.count}
     */
    public static QuorumVerdict decide(List<ArakoonCluster> clusters, String node) {
        if (clusters.isEmpty()) {
            return new QuorumVerdict.MustStayOn(ServerSentences.NO_ARAKOON);
        }
        Map<String, Quorum> remaining = new TreeMap<>();
        Set<String> unproved = new TreeSet<>();
        List<String> reasons = new ArrayList<>();
        for (ArakoonCluster cluster : clusters) {
            Quorum quorum = cluster.quorumWithout(node);
            remaining.put(cluster.name(), quorum);
            unproved.addAll(cluster.unproved());
            if (!quorum.holds()) {
                reasons.add(ServerSentences.majorityLost(cluster, quorum, node));
            }
        }
        unproved.remove(node);
        return reasons.isEmpty()
                ? new QuorumVerdict.Allowed(remaining, unproved)
                : new QuorumVerdict.MustStayOn(String.join(" ", reasons));
    }

    /** Returns the counts as a sentence, or the reason for the refusal. */
    public static String sentence(QuorumVerdict verdict, String node) {
        return verdict instanceof QuorumVerdict.Allowed allowed
                ? ServerSentences.majoritiesStay(allowed.remaining(), node)
                : ((QuorumVerdict.MustStayOn) verdict).why();
    }
}
