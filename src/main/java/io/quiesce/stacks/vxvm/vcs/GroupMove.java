package io.quiesce.stacks.vxvm.vcs;

/**
 * A service group that leaves the node.
 *
 * @param to the system that takes the group over; empty if the group is only taken offline
 * @param mounts whether the group is halted after the drain: it only mounts file systems, or such a group requires
 *     it. Other groups with both mounts and programs are halted earlier, or the drain would wait for them.
 */
public record GroupMove(String group, String to, boolean mounts) {

    public GroupMove withoutSwitch() {
        return new GroupMove(group, "", mounts);
    }
}
