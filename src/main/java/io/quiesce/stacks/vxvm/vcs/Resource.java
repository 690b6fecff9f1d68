package io.quiesce.stacks.vxvm.vcs;

import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A resource of a service group.
 *
 * @param type such as {@code CFSMount}, {@code Oracle} or {@code IP}
 * @param stoppable whether VCS stops it with its group: the {@code Operations} of its type are {@code OnOff}. A
 *     {@code Phantom} never counts, because the vendor forbids {@code hares -offline} and {@code -online} for it
 * @param autoStart whether {@code hagrp -online} starts it
 * @param children the resources that it depends on
 * @param mountPoints where it mounts, on shared storage or not; that may differ by system
 * @param states by system. A faulted resource is offline, and one in an unknown state counts as online
 * @param disabledOn the systems on which VCS neither monitors nor starts it
 * @param unknownOn the systems on which its agent cannot tell its state
 */
public record Resource(
        String name,
        String type,
        boolean stoppable,
        boolean autoStart,
        Set<String> children,
        Set<String> mountPoints,
        Map<String, State> states,
        Set<String> disabledOn,
        Set<String> unknownOn,
        SharedStorage shared) {

    /** The agents for volumes and file systems, as the Bundled Agents Reference Guide and that of CFS name them. */
    private static final Pattern STORAGE =
            Pattern.compile("(?:CVM|CFS|LVM|RVG|Disk|Volume).*|Mount|MountV|VMDg|VMwareDisks");

    /** The state on one system. */
    public enum State {
        OFFLINE,
        STARTING,
        ONLINE,
        STOPPING
    }

    public Resource {
        stoppable = stoppable && !type.equals("Phantom");
        children = Set.copyOf(children);
        mountPoints = Set.copyOf(mountPoints);
        states = Map.copyOf(states);
        disabledOn = Set.copyOf(disabledOn);
        unknownOn = Set.copyOf(unknownOn);
    }

    public State state(String system) {
        return states.getOrDefault(system, State.OFFLINE);
    }

    boolean isStorage() {
        return STORAGE.matcher(type).matches() || !mountPoints.isEmpty() || !shared.isEmpty();
    }

    /** Whether VCS stops it with its group, and it is not storage. An address or an export counts too. */
    public boolean isProgram() {
        return stoppable && !isStorage();
    }

    boolean isMoving(String system) {
        return state(system) == State.STARTING || state(system) == State.STOPPING;
    }

    /** Whether VCS could start it on the system, and it is not online there. */
    boolean isMissing(String system) {
        return isManaged(system) && state(system) != State.ONLINE;
    }

    boolean isManaged(String system) {
        return stoppable && !disabledOn.contains(system);
    }
}
