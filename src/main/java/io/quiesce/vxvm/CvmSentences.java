package io.quiesce.vxvm;

import io.quiesce.plan.Naming;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/** The sentences of {@link ClusterFindings} and {@link CfsFindings}. */
final class CvmSentences {

    static final String NOT_IN_INVENTORY = "The inventory has no such node in this cluster.";
    static final String LEAVING_ALREADY = "The node is leaving the cluster already.";
    static final String CONFIGD_DISABLED =
            "vxconfigd is disabled here: what it would say of disk groups, volumes and tasks cannot be seen.";
    static final String ROLE_NOT_SETTLED =
            "nodestate says that the node is a member, vxdctl that its role is not settled.";
    static final String OUT_BUT_CVM_RUNS =
            "The node says that it is out of the cluster; cfscluster on it says that CVM runs here.";

    private static final int NAMED = 5;

    private CvmSentences() {}

    static String firstFew(Collection<String> names) {
        return Naming.firstFew(names, NAMED);
    }

    static String nodeIsSilent(String reason) {
        return "The node could not be looked at: %s.".formatted(reason);
    }

    static String unknownMember(String witness, String host) {
        return "%s counts %s as a member, and no node of the inventory that was looked at is this one."
                .formatted(witness, host);
    }

    static String outsiderIsSilent(String reason) {
        return "The node does not answer (%s), and no member counts it as one.".formatted(reason);
    }

    static String possibleMemberIsSilent(String reason) {
        return "The node could not be looked at: %s. It may be a member.".formatted(reason);
    }

    static String memberIsSilent(String reason) {
        return "The member could not be looked at: %s. Whether the cluster is quiet cannot be seen without it."
                .formatted(reason);
    }

    static String differentMembers(String views) {
        return "The members disagree about who is one: %s.".formatted(views);
    }

    static String outsiderIsCounted(String state, String witness) {
        return "The node says that it is %s; %s counts it as a member.".formatted(state, witness);
    }

    static String inTransition(String state) {
        return "The node is %s just now.".formatted(state);
    }

    static String notQuiet(String reconfiguration) {
        return "The cluster is not quiet: %s.".formatted(reconfiguration);
    }

    static String groupsDisabled(Collection<String> groups) {
        return "Shared disk groups are disabled here, so vxconfigd has lost its master: %s."
                .formatted(String.join(", ", groups));
    }

    static String jeopardy(Collection<String> witnesses) {
        return ("GAB reports a jeopardy (seen on %s): a member has one heartbeat link left. If that link fails "
                        + "too, the cluster cannot tell whether the node or the link is gone.")
                .formatted(String.join(", ", witnesses));
    }

    static String volumeUnusable(Collection<String> kernelStates) {
        return "The volume is %s: nobody can use it, and no leave or join mends that."
                .formatted(String.join(" or ", kernelStates));
    }

    static String recoveryDelaysJoin(String state) {
        return "The volume is %s: the join is refused until its recovery maps are merged, and waits.".formatted(state);
    }

    static String unknownVolumeState(String state) {
        return "The volume is in a state that is not known here (%s): it may need a resynchronisation already."
                .formatted(state);
    }

    static String recoveryDelaysLeave(String state) {
        return "The volume is being resynchronised (%s): the leave would be held up.".formatted(state);
    }

    static String needsRecoveryAlready(String state) {
        return "The volume needs a resynchronisation already (%s): what this leave may do to it cannot be told apart."
                .formatted(state);
    }

    static String differentMasters(Map<String, String> masterByWitness) {
        return masterByWitness.entrySet().stream()
                .map(entry -> entry.getKey() + " names " + entry.getValue())
                .collect(Collectors.joining("; ", "The members name different masters: ", "."));
    }

    static String otherNameInMap(String host, String mapped, OptionalInt id) {
        return "The node calls itself %s, and its node map has %s for its id %s: the others could not be asked about it."
                .formatted(host, mapped.isEmpty() ? "nothing" : mapped, id.isEmpty() ? "(none)" : id.getAsInt());
    }

    static String taskDelaysLeave(RecoveryTask task) {
        return "A volume task runs: %s. It would hold the leave up, or fail.".formatted(task.description());
    }

    static String taskDelaysJoin(RecoveryTask task) {
        return "A volume task runs: %s. The join may have to wait for it.".formatted(task.description());
    }

    static String memberWithoutCvm(Collection<String> witnesses) {
        return "%s %s the node as a member; cfscluster there says that CVM does not run on it."
                .formatted(String.join(", ", witnesses), Naming.verb(witnesses.size(), "counts", "count"));
    }

    static String outsiderWithCvm(Collection<String> witnesses) {
        return "%s %s not count the node as a member; cfscluster there says that CVM runs on it."
                .formatted(String.join(", ", witnesses), Naming.verb(witnesses.size(), "does", "do"));
    }

    static String notConfigured(Collection<String> witnesses) {
        return ("cfscluster on %s says that the cluster is not configured for data sharing (V-35-41): it bears "
                        + "nothing out.")
                .formatted(String.join(", ", witnesses));
    }

    static String noClusterManager(Collection<String> witnesses) {
        return "cfscluster on %s says that the cluster manager of this member does not run: VCS can do nothing there."
                .formatted(String.join(", ", witnesses));
    }
}
