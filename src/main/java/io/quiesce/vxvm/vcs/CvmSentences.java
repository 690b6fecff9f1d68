package io.quiesce.vxvm.vcs;

import io.quiesce.plan.Naming;
import io.quiesce.vxvm.volumes.RecoveryTask;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** The sentences of {@code ClusterFindings} and {@code CfsFindings}. */
public final class CvmSentences {

    public static final String NOT_IN_INVENTORY = "The inventory has no such node in this cluster.";
    public static final String LEAVING_ALREADY = "The node is leaving the cluster already.";
    public static final String CONFIGD_DISABLED =
            "vxconfigd is disabled here: what it would say of disk groups, volumes and tasks cannot be seen.";
    public static final String ROLE_NOT_SETTLED =
            "nodestate says that the node is a member, vxdctl that its role is not settled.";
    public static final String OUT_BUT_CVM_RUNS =
            "The node says that it is out of the cluster; cfscluster on it says that CVM runs here.";

    private static final int NAMED = 5;

    private CvmSentences() {}

    public static String firstFew(Collection<String> names) {
        return Naming.firstFew(names, NAMED);
    }

    public static String nodeIsSilent(String reason) {
        return "The node could not be looked at: %s.".formatted(reason);
    }

    public static String unknownMember(String witness, String host) {
        return "%s counts %s as a member, and no node of the inventory that was looked at is this one."
                .formatted(witness, host);
    }

    public static String outsiderIsSilent(String reason) {
        return "The node does not answer (%s), and no member counts it as one.".formatted(reason);
    }

    public static String possibleMemberIsSilent(String reason) {
        return "The node could not be looked at: %s. It may be a member.".formatted(reason);
    }

    public static String memberIsSilent(String reason) {
        return "The member could not be looked at: %s. Whether the cluster is quiet cannot be seen without it."
                .formatted(reason);
    }

    public static String differentMembers(String views) {
        return "The members disagree about who is one: %s.".formatted(views);
    }

    public static String outsiderIsCounted(String state, String witness) {
        return "The node says that it is %s; %s counts it as a member.".formatted(state, witness);
    }

    public static String inTransition(String state) {
        return "The node is %s just now.".formatted(state);
    }

    public static String notQuiet(String reconfiguration) {
        return "The cluster is not quiet: %s.".formatted(reconfiguration);
    }

    public static String groupsDisabled(Collection<String> groups) {
        return "Shared disk groups are disabled here, so vxconfigd has lost its master: %s."
                .formatted(String.join(", ", groups));
    }

    public static String jeopardy(Collection<String> witnesses) {
        return ("GAB reports a jeopardy (seen on %s): a member has one heartbeat link left. If that link fails "
                        + "too, the cluster cannot tell whether the node or the link is gone.")
                .formatted(String.join(", ", witnesses));
    }

    public static String volumeUnusable(Collection<String> kernelStates) {
        return "The volume is %s: nobody can use it, and no leave or join mends that."
                .formatted(String.join(" or ", kernelStates));
    }

    public static String recoveryDelaysJoin(String state) {
        return "The volume is %s: the join is refused until its recovery maps are merged, and waits.".formatted(state);
    }

    public static String unknownVolumeState(String state) {
        return "The volume is in a state that is not known here (%s): it may need a resynchronisation already."
                .formatted(state);
    }

    public static String recoveryDelaysLeave(String state) {
        return "The volume is being resynchronised (%s): the leave would be held up.".formatted(state);
    }

    public static String needsRecoveryAlready(String state) {
        return "The volume needs a resynchronisation already (%s): what this leave may do to it cannot be told apart."
                .formatted(state);
    }

    public static String differentMasters(Map<String, String> masterByWitness) {
        return masterByWitness.entrySet().stream()
                .map(entry -> entry.getKey() + " names " + entry.getValue())
                .collect(Collectors.joining("; ", "The members name different masters: ", "."));
    }

    public static String otherNameInMap(String host, String mapped, OptionalInt id) {
        return "The node calls itself %s, and its node map has %s for its id %s: the others could not be asked about it."
                .formatted(host, mapped.isEmpty() ? "nothing" : mapped, id.isEmpty() ? "(none)" : id.getAsInt());
    }

    public static String taskDelaysLeave(RecoveryTask task) {
        return "A volume task runs: %s. It would hold the leave up, or fail.".formatted(task.description());
    }

    public static String taskDelaysJoin(RecoveryTask task) {
        return "A volume task runs: %s. The join may have to wait for it.".formatted(task.description());
    }

    public static String memberWithoutCvm(Collection<String> witnesses) {
        return "%s %s the node as a member; cfscluster there says that CVM does not run on it."
                .formatted(String.join(", ", witnesses), Naming.verb(witnesses.size(), "counts", "count"));
    }

    public static String outsiderWithCvm(Collection<String> witnesses) {
        return "%s %s not count the node as a member; cfscluster there says that CVM runs on it."
                .formatted(String.join(", ", witnesses), Naming.verb(witnesses.size(), "does", "do"));
    }

    public static String notConfigured(Collection<String> witnesses) {
        return ("cfscluster on %s says that the cluster is not configured for data sharing (V-35-41): it bears "
                        + "nothing out.")
                .formatted(String.join(", ", witnesses));
    }

    public static String noClusterManager(Collection<String> witnesses) {
        return "cfscluster on %s says that the cluster manager of this member does not run: VCS can do nothing there."
                .formatted(String.join(", ", witnesses));
    }
}
