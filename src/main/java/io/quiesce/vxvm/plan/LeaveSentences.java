package io.quiesce.vxvm.plan;

/** The sentences of {@link LeaveFindings}. */
final class LeaveSentences {

    static final String NO_SECOND_LOOK = "The node was not looked at a second time: nobody knows if all is quiet.";
    static final String RECONFIGURATION_BEGAN = "The cluster is not quiet: a reconfiguration began between two looks.";
    static final String LAST_MEMBER =
            "The node is the last member: nobody would be left to confirm that it left cleanly, and shared "
                    + "volumes could be used nowhere.";
    static final String ONE_SURVIVOR =
            "One member is left afterwards: nobody but that one can confirm that the node has left cleanly, "
                    + "and if it fails the shared volumes can be used nowhere.";
    static final String SERVICEGUARD =
            "Serviceguard controls CVM here: it halts the node itself, and nobody may act behind its back.";
    static final String ACTOR_UNCLEAR =
            "VCS is installed and does not answer, or does not control CVM: it is not clear who may take the "
                    + "node out of the cluster.";
    static final String WITHOUT_MONITOR = "No cluster monitor controls CVM here: vxclustadm stopnode is called itself.";
    static final String MASTER_UNCLEAR =
            "nodestate and vxdctl contradict each other about whether the node is the master.";
    static final String NO_SUCCESSOR =
            "The node is the master, and no other member with an enabled vxconfigd can take the role.";

    private LeaveSentences() {}

    static String notAMember(String state) {
        return "The node is %s: there is nothing that it could leave.".formatted(state);
    }

    static String silentAtSecondLook(String reason) {
        return "The node did not answer a second time: %s.".formatted(reason);
    }

    static String reconfigured(String before, String after) {
        return "The cluster is not quiet: a reconfiguration took place between two looks (%s, then %s)."
                .formatted(before, after);
    }

    static String byVcs(String cvmGroup) {
        return "VCS controls CVM here: it is asked to take the group %s offline.".formatted(cvmGroup);
    }

    static String monitorOnlyOn(String otherNode) {
        return ("No cluster monitor is seen here, but one is on %s: it is not clear who may take the node out of "
                        + "the cluster.")
                .formatted(otherNode);
    }

    static String handsMasterTo(String successor) {
        return "The node is the master: it hands the role on to %s first.".formatted(successor);
    }

    static String protocolTooOld(long protocol, long needed) {
        return ("The node is the master and cannot hand the role on: the cluster runs at protocol %d, and that "
                        + "needs %d. CVM chooses another master while the node leaves.")
                .formatted(protocol, needed);
    }

    static String applicationIsHalted(String name) {
        return "The application %s runs here and is halted.".formatted(name);
    }

    static String applicationUnknown(String name, String reason) {
        return "Whether the application %s runs here is not known: %s.".formatted(name, reason);
    }
}
