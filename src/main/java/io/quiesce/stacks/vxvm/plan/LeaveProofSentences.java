package io.quiesce.stacks.vxvm.plan;

import io.quiesce.stacks.vxvm.cluster.Witnesses;
import io.quiesce.stacks.vxvm.vcs.CvmSentences;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** The reasons in the verdicts of {@link LeaveProof}. */
final class LeaveProofSentences {

    static final String SAYS_OUT = "The node says that it is out of the cluster";
    static final String CONFIGD_DISABLED = "vxconfigd is disabled on the node: its cluster state cannot be read";
    static final String CLUSTER_STILL_ACTIVE =
            "nodestate of the node says that it is out of the cluster, vxdctl that the cluster is active";
    static final String NO_PORTS = "The node shows no GAB port, though VCS runs on it";

    private LeaveProofSentences() {}

    static String stillImported(Collection<String> groups) {
        return "The node is out of the cluster, and still lists shared disk groups: %s"
                .formatted(CvmSentences.firstFew(groups));
    }

    static String notAtRest(String reconfiguration) {
        return "The node has left, but the cluster is still reconfiguring: %s".formatted(reconfiguration);
    }

    static String survivorsDisagree(String views) {
        return "The remaining members disagree about who is a member: %s".formatted(views);
    }

    static String portsOpen(Collection<String> ports) {
        return "GAB ports are still open for it: %s".formatted(String.join("; ", ports));
    }

    static String cvmStillRuns(Collection<String> witnesses) {
        return "VCS still says that CVM runs on it (asked on %s)".formatted(String.join(", ", witnesses));
    }

    static String goneForSurvivors(String ownView, Witnesses survivors) {
        return ownView + "; these members report that it has left: " + survivors.names();
    }

    static String recoveryBegan(Map<String, String> stateByVolume) {
        List<String> volumes = stateByVolume.entrySet().stream()
                .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                .toList();
        return "The node has left, and a resynchronisation began: " + CvmSentences.firstFew(volumes);
    }

    static String unexpectedReason(String reason) {
        return reason.isEmpty()
                ? "The node has left and gives no reason, where 'user initiated stop' was expected"
                : "The node has left for the reason '%s', where 'user initiated stop' was expected".formatted(reason);
    }
}
