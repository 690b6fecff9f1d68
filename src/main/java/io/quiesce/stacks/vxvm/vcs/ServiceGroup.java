package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.AttributeTable;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A service group of VCS.
 *
 * @param parallel whether the group runs on several systems at once; such a group cannot be switched
 * @param frozen whether the group is frozen, persistently or temporarily; VCS then neither starts nor stops it
 * @param systems the systems on which the group may run, by their priority in its SystemList
 * @param states the flags on each system, such as {@code ONLINE}, {@code OFFLINE}, {@code PARTIAL}, {@code STOPPING}
 * @param types the types of its resources, such as {@code CVMCluster}, {@code CFSMount}, {@code Application}
 * @param mountPoints the mount points of its {@code CFSMount} and {@code Mount} resources
 * @param links its dependencies on other groups
 * @param programs by system, the resources of its {@link #programTypes} that are not offline there
 */
public record ServiceGroup(
        String name,
        boolean parallel,
        boolean frozen,
        List<String> systems,
        Map<String, Set<String>> states,
        Set<String> types,
        Set<String> mountPoints,
        List<GroupLink> links,
        Map<String, Set<String>> programs) {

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
        links = List.copyOf(links);
        programs = Map.copyOf(programs);
    }

    /** Returns the children that must be online first. */
    public Set<String> requires() {
        return links.stream()
                .filter(link -> link.location() != GroupLink.Location.APART)
                .map(GroupLink::child)
                .collect(Collectors.toSet());
    }

    public Stream<GroupLink> linksTo(ServiceGroup child) {
        return links.stream().filter(link -> link.child().equals(child.name));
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

    public boolean onlyMounts() {
        return mounts() && programTypes().isEmpty();
    }

    boolean mountsBelow(ServiceGroup other) {
        return mountPoints.stream()
                .anyMatch(inner -> other.mountPoints.stream().anyMatch(outer -> inner.startsWith(outer + "/")));
    }

    public List<String> programTypes() {
        return types.stream().filter(ServiceGroup::isProgram).sorted().toList();
    }

    /** Whether VCS stops a resource of this type with its group, and it belongs to neither CVM nor CFS. */
    public static boolean isProgram(String type) {
        return !type.startsWith("CVM") && !type.startsWith("CFS") && isStoppedByVcs(type);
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

    /**
     * Returns the systems on which the group is starting, stopping or migrating. For a parallel group, only
     * {@code system} is considered.
     */
    public List<String> transitions(String system) {
        return systems.stream()
                .filter(other -> isMoving(other) && (!parallel || other.equals(system)))
                .toList();
    }

    /** Whether any part of the group may be running on the system. */
    public boolean isActive(String system) {
        return mayRunOn(system) && !isOffline(system) && !flags(system).equals(Set.of("FAULTED"));
    }

    public List<String> activeSystems() {
        return systems.stream().filter(this::isActive).toList();
    }

    /** Returns the flags as VCS prints them, such as {@code OFFLINE|STARTING}. */
    public String stateText(String system) {
        return flags(system).isEmpty() ? "no state" : String.join("|", new TreeSet<>(flags(system)));
    }

    public boolean isOnline(String system) {
        return isFully("ONLINE", system);
    }
}
