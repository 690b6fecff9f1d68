package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.AttributeTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A service group of VCS.
 *
 * @param parallel whether the group runs on several systems at once; such a group cannot be switched
 * @param frozen whether the group is frozen, persistently or temporarily; VCS then neither starts nor stops it
 * @param systems the systems on which the group may run, in the order of its SystemList
 * @param states the flags on each system, such as {@code ONLINE}, {@code OFFLINE}, {@code PARTIAL}, {@code STOPPING}
 * @param types the types of its resources, such as {@code CVMCluster}, {@code CFSMount}, {@code Application}
 * @param mountPoints the mount points of its {@code CFSMount} resources
 * @param requires groups that have to be online first: its children
 */
public record ServiceGroup(
        String name,
        boolean parallel,
        boolean frozen,
        List<String> systems,
        Map<String, Set<String>> states,
        Set<String> types,
        Set<String> mountPoints,
        Set<String> requires) {

    private static final Set<String> MOVING = Set.of("STARTING", "STOPPING", "MIGRATING");

    /** The bundled agents whose Operations are OnOnly or None, other than those with "OnOnly" in their names. */
    private static final Set<String> NEVER_STOPPED =
            Set.of("NFS", "NIC", "MultiNICA", "MultiNICB", "Proxy", "Phantom", "FileNone", "ElifNone", "CoordPoint");

    public ServiceGroup {
        systems = List.copyOf(systems);
        Map<String, Set<String>> copy = new TreeMap<>();
        states.forEach((system, flags) -> copy.put(system, Set.copyOf(flags)));
        states = Map.copyOf(copy);
        types = Set.copyOf(types);
        mountPoints = Set.copyOf(mountPoints);
        requires = Set.copyOf(requires);
    }

    /** Whether VCS stops a resource of this type when its group goes offline. */
    public static boolean isStoppedByVcs(String type) {
        return !type.endsWith("OnOnly") && !NEVER_STOPPED.contains(type);
    }

    /** Whether the group holds the resources of VCS itself. The administrator's guide advises never to take it offline. */
    public boolean isClusterService() {
        return name.equals("ClusterService");
    }

    public boolean isCvm() {
        return types.contains("CVMCluster");
    }

    /** Whether the group mounts cluster file systems. Taking it offline unmounts them, by force if necessary. */
    public boolean mounts() {
        return types.contains("CFSMount");
    }

    /**
     * Whether the group has mounts and also resources other than CVM and CFS. VCS then stops the programs and unmounts
     * in one operation, so the run cannot probe in between.
     */
    public boolean mixesProgramsAndMounts() {
        return mounts() && !programTypes().isEmpty();
    }

    /** The types that VCS stops with the group, other than those of CVM and CFS. */
    public List<String> programTypes() {
        return types.stream()
                .filter(type -> !type.startsWith("CVM") && !type.startsWith("CFS") && isStoppedByVcs(type))
                .sorted()
                .toList();
    }

    public boolean mayRunOn(String system) {
        return systems.contains(system) || states.containsKey(system);
    }

    /** Returns the group's flags on a system; empty if the system is unknown. */
    public Set<String> flags(String system) {
        return states.getOrDefault(system, Set.of());
    }

    /** Whether the group is fully offline on a system; false if the state is unknown. */
    public boolean isOffline(String system) {
        return isFully("OFFLINE", system);
    }

    /** An unknown flag counts as unsettled, because it may stand for a transition. */
    private boolean isFully(String state, String system) {
        Set<String> flags = flags(system);
        boolean settled = !isMoving(system) && flags.stream().allMatch(AttributeTable::isKnownFlag);
        return settled && flags.contains(state) && !flags.contains("PARTIAL");
    }

    /** Whether the group is starting, stopping or migrating on a system. */
    public boolean isMoving(String system) {
        return flags(system).stream().anyMatch(MOVING::contains);
    }

    public boolean isOnline(String system) {
        return isFully("ONLINE", system);
    }
}
