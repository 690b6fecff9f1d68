package io.quiesce.vxvm.plan;

import java.util.List;

/** The sentences of {@link JoinFindings} and {@link JoinProof}. */
final class JoinSentences {

    static final String DISKS_PAUSE =
            "While the node joins, no node can use the shared disks. That usually takes seconds.";
    static final String NO_MEMBER =
            "No member was seen: the node would start a cluster of its own, beside one that nobody sees perhaps.";
    static final String JOINED_BY_ITSELF =
            "The node has joined by itself: what is left to do is to put back what was taken.";
    static final String MEMBER_ALREADY = "The node is a member already.";
    static final String SAYS_MEMBER = "The node says that it is a member";
    static final String BY_VCS = "VCS controls CVM here: it is asked to bring its group online.";
    static final String VCS_STARTS_FIRST =
            "VCS does not run here: it is started first, and brings online what its AutoStartLists name.";
    static final String SERVICEGUARD =
            "Serviceguard controls CVM here: it starts the node itself, and nobody may act behind its back.";
    static final String ACTOR_UNCLEAR =
            "VCS is installed and does not answer, or does not control CVM: it is not clear who may let the "
                    + "node join.";
    static final String MONITOR_ONLY_ON_MEMBERS =
            "No cluster monitor is seen here, but one is on the members: it is not clear who may let the node join.";
    static final String WITHOUT_MONITOR =
            "No cluster monitor controls CVM here: vxclustadm startnode is called itself.";
    static final String CVM_FROZEN =
            "The group has to come online and is frozen. Ask who froze it, and let it be unfrozen first.";

    private JoinSentences() {}

    static String lastReason(String reason) {
        return "The node is out of the cluster. The last reason that it keeps is '%s'.".formatted(reason);
    }

    static String notInSystemList(String host) {
        return "The group may not run on %s: it is not in its list of systems.".formatted(host);
    }

    static String cvmFaulted(String reason, String group) {
        return "%sVCS calls the group %s faulted here until a person clears that"
                .formatted(reason.isEmpty() ? "" : reason + "; ", group);
    }

    static String cvmDoesNotRun(List<String> witnesses) {
        return SAYS_MEMBER + "; cfscluster on " + String.join(", ", witnesses) + " says that CVM does not run on it";
    }
}
