package io.quiesce.stacks.vxvm.vcs;

import io.quiesce.stacks.vxvm.AttributeTable;
import java.util.Collection;
import java.util.Collections;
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
 * @param links its dependencies on other groups
 * @param disabledOn the systems on which its attribute {@code Enabled} is 0
 * @param autoDisabledOn the systems on which VCS cannot tell whether it runs, usually because VCS is down there
 */
public record ServiceGroup(
        String name,
        boolean parallel,
        boolean frozen,
        List<String> systems,
        Map<String, Set<String>> states,
        Resources resources,
        List<GroupLink> links,
        Set<String> disabledOn,
        Set<String> autoDisabledOn) {

    private static final Set<String> MOVING = Set.of("STARTING", "STOPPING", "MIGRATING");

    public ServiceGroup {
        systems = List.copyOf(systems);
        Map<String, Set<String>> copy = new TreeMap<>();
        states.forEach((system, flags) -> copy.put(system, Set.copyOf(flags)));
        states = Map.copyOf(copy);
        links = List.copyOf(links);
        disabledOn = Set.copyOf(disabledOn);
        autoDisabledOn = Set.copyOf(autoDisabledOn);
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

    /** Whether the group holds the resources of VCS itself. The administrator's guide advises never to take it offline. */
    public boolean isClusterService() {
        return name.equals("ClusterService");
    }

    public boolean isCvm() {
        return resources.all().stream().anyMatch(resource -> resource.type().equals("CVMCluster"));
    }

    /** Whether the group mounts or starts shared volumes. Taking it offline takes them away, by force if necessary. */
    public boolean mounts() {
        return resources.all().stream().anyMatch(resource -> !resource.shared().isEmpty());
    }

    /** Whether a resource of the group stops this shared volume, given as {@code group/name}. */
    public boolean stopsVolume(String volume) {
        return resources.all().stream().anyMatch(resource -> resource.shared().stops(volume));
    }

    /** Returns all its mount points, on shared storage or not. */
    public Set<String> mountPoints() {
        return resources.all().stream()
                .flatMap(resource -> resource.mountPoints().stream())
                .collect(Collectors.toSet());
    }

    /** Whether a file system of the other group holds one of this group's mount points, or the source of a bind mount. */
    public boolean mountsBelow(ServiceGroup other) {
        Set<String> outerPoints = other.mountPoints();
        Stream<String> sources = resources.all().stream()
                .flatMap(resource -> resource.shared().bindSources().stream())
                .map(source -> source + "/");
        return Stream.concat(mountPoints().stream(), sources)
                .anyMatch(inner -> outerPoints.stream().anyMatch(outer -> inner.startsWith(outer + "/")));
    }

    public boolean runsPrograms(String system) {
        return resources.active(system).stream().anyMatch(Resource::isProgram);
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
        return isSettled(system)
                && flags(system).contains("OFFLINE")
                && !flags(system).contains("PARTIAL");
    }

    /** An unknown flag counts as unsettled, because it may stand for a transition. */
    private boolean isSettled(String system) {
        return !isMoving(system) && flags(system).stream().allMatch(AttributeTable::isKnownFlag);
    }

    /** Whether the group or one of its resources is starting, stopping or migrating on a system. */
    public boolean isMoving(String system) {
        return isMovingAsAWhole(system) || resources.all().stream().anyMatch(resource -> resource.isMoving(system));
    }

    boolean isMovingAsAWhole(String system) {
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

    public boolean isFaulted(String system) {
        return flags(system).contains("FAULTED");
    }

    /** Whether any part of the group may be running on the system. */
    public boolean isActive(String system) {
        return mayRunOn(system) && !isOffline(system) && !flags(system).equals(Set.of("FAULTED"));
    }

    public List<String> activeSystems() {
        return systems.stream().filter(this::isActive).toList();
    }

    /** Returns the flags as VCS prints them, such as {@code OFFLINE|STARTING}, and each resource that moves by itself. */
    public String stateText(String system) {
        String printed = flags(system).isEmpty() ? "no state" : String.join("|", new TreeSet<>(flags(system)));
        return printed
                + resources.all().stream()
                        .filter(resource -> resource.isMoving(system) && !isMovingAsAWhole(system))
                        .map(resource -> " (%s is %s)".formatted(resource.name(), resource.state(system)))
                        .collect(Collectors.joining());
    }

    /** A group with a disabled resource is always PARTIAL. It counts as online once all that can start has started. */
    public boolean isOnline(String system) {
        boolean isComplete = flags(system).contains("PARTIAL")
                ? !resources.disabledOn(system).isEmpty()
                        && resources.toStart(system).isEmpty()
                : flags(system).contains("ONLINE");
        return isSettled(system) && isComplete;
    }

    /** Whether the group runs on the system with all of these resources, apart from those that are disabled by now. */
    boolean runsWith(Collection<String> expected, String system) {
        return isSettled(system)
                && !Collections.disjoint(flags(system), Set.of("ONLINE", "PARTIAL"))
                && resources.missing(expected, system).isEmpty();
    }
}
