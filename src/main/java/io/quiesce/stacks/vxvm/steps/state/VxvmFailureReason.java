package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.run.step.FailureReason;

/** Why a step of VxVM fails, other than for a reason that all stacks share. */
public enum VxvmFailureReason implements FailureReason {
    /** VCS, CVM or CFS refused a request. */
    REQUEST_REFUSED,
    /** Shared volumes are in use, and no confirmed decision covers their users. */
    VOLUMES_OPEN,
    /** The node has become the master, and the plan names no successor. */
    NO_SUCCESSOR,
    /** The state of the cluster does not allow the node to leave. */
    LEAVE_BLOCKED,
    /** The node had left and is a member again. */
    MEMBER_AGAIN,
    /** The node is to be shut down, but this run has not taken it out of its cluster. */
    STILL_MEMBER,
    /** The node is to be patched or rebooted while GAB ports of CFS, VCS or CVM are open. */
    GAB_PORTS_OPEN,
    /** VCS is to be stopped on a node where it still has service groups. */
    GROUPS_NOT_OFFLINE,
    /** A recovery or a reconfiguration keeps the node from joining. */
    RECOVERY_IN_PROGRESS,
    /** The members refuse the node because of a recovery that does not run. */
    STALE_RECOVERY_MARK,
    /** A service group is frozen. */
    GROUP_FROZEN,
    /** A service group cannot start on its target, or VCS has not carried out the request. */
    GROUP_NOT_MOVED,
    /** A service group has faulted, failed over or gone offline while its mounts were being drained. */
    GROUP_DISTURBED,
    /** The inventory no longer has the cluster or an application that the step needs. */
    NOT_IN_INVENTORY;

    @Override
    public String prefix() {
        return "vxvm";
    }
}
