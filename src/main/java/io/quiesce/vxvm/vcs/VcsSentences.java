package io.quiesce.vxvm.vcs;

import java.util.Collection;

/** The sentences of the findings about VCS and its service groups. */
public final class VcsSentences {

    public static final String CVM_FROZEN =
            "The group has to go offline and is frozen. Ask who froze it, and let it be unfrozen first.";
    public static final String CVM_MOVING = "The group is going online or offline here already.";
    public static final String FROZEN =
            "The group runs here and is frozen. Ask who froze it, and let it be unfrozen first.";
    public static final String PROGRAMS_AND_MOUNTS =
            "The group holds programs and mounts: VCS stops them and unmounts in one go, by force if others "
                    + "still use what is mounted (they get I/O errors and may lose data).";
    public static final String HALTED_AFTER_DRAIN =
            "The group is halted only after the drain, for a group that mounts file systems requires it.";
    public static final String OFFLINE_AS_ASKED =
            "The group is taken offline here as asked, and runs nowhere until it is brought online.";
    public static final String NOBODY_TAKES_OVER =
            "The group is taken offline here and runs nowhere then: no other member of its list can take it over.";

    private VcsSentences() {}

    public static String engineNotRunning(String state) {
        return "VCS is %s on this node, and takes no requests.".formatted(state);
    }

    public static String deportsOnOffline(Collection<String> resources) {
        return ("CVMDeportOnOffline is 1 for %s: if no other node has a volume open, its disk group is deported "
                        + "with the last mount, on all nodes.")
                .formatted(String.join(", ", resources));
    }

    public static String cvmNotOnline(String flags) {
        return ("The node is a member, but VCS does not have this group online here (%s): taking it offline would"
                        + " do nothing.")
                .formatted(flags);
    }

    public static String cvmHasMounts(Collection<String> points) {
        return ("The group is CVM and has mounted %s too, as for Oracle RAC: VCS would unmount by force as the "
                        + "node leaves. Take these resources offline on this node one by one (hares -offline), those that "
                        + "depend on them first, and start again.")
                .formatted(String.join(", ", points));
    }

    public static String cvmHasPrograms(Collection<String> types) {
        return "The group is CVM and holds other resources too (%s): VCS stops them as the node leaves."
                .formatted(String.join(", ", types));
    }

    public static String moving(String flags) {
        return "The group is going online or offline here just now (%s).".formatted(flags);
    }

    public static String stateUnknown(String flags) {
        return "Whether the group runs here is not known (%s).".formatted(flags);
    }

    public static String switchedTo(String system) {
        return "The group is switched to %s.".formatted(system);
    }

    public static String keepsRunningOn(Collection<String> systems) {
        return "The group is taken offline here and goes on running on %s.".formatted(String.join(", ", systems));
    }

    public static String engineShutdown(String value) {
        return "EngineShutdown is %s: this run never sends hastop, but whoever stops VCS later is %s."
                .formatted(value, value.startsWith("Prompt") ? "asked by it, and a script hangs" : "refused by it");
    }

    static String givenUp(String system, String state) {
        return "VCS has given up on this resource on %s (%s): it refuses requests until a person has cleared that."
                .formatted(system, state);
    }

    static String unknownFlag(String system, String flag) {
        return "VCS says of this resource on %s that it is %s. What that means is not known here."
                .formatted(system, flag);
    }
}
