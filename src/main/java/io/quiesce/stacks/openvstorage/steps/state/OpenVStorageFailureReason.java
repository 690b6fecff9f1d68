package io.quiesce.stacks.openvstorage.steps.state;

import io.quiesce.run.step.FailureReason;

/** Why a step of Open vStorage fails, other than for a reason that all stacks share. */
public enum OpenVStorageFailureReason implements FailureReason {
    /** Virtual machines could not be stopped. */
    GUESTS_NOT_STOPPED,
    /** Virtual machines run on a node, or the node cannot tell. */
    GUESTS_MAY_RUN,
    /** Virtual machines could not be started. */
    GUESTS_NOT_STARTED,
    /** Virtual machines do not run after their start. */
    GUESTS_NOT_RUNNING,
    /** A node answers in a form that Quiesce does not understand. */
    OUTPUT_UNREADABLE,
    /** No node could list the volumes of a vPool. */
    VPOOL_NOT_LISTED,
    /** Volumes are in a state in which they cannot be flushed. */
    VOLUMES_STUCK,
    /** The plan does not say which volumes to flush. */
    NO_FLUSH_PLANNED,
    /** The plan promised a flush, and the run has not begun it. */
    FLUSH_NOT_BEGUN,
    /** Volumes are unflushed, and no confirmed decision covers them. */
    FLUSH_UNFINISHED,
    /** Snapshots of this run are not deleted. */
    SNAPSHOTS_LEFT,
    /** A new snapshot has not reached the backend yet. */
    SNAPSHOT_IN_TRANSFER,
    /** Arakoon would lose its quorum without the node. */
    QUORUM_AT_RISK,
    /** The cluster needs the node for a transaction log, for its backend or for RabbitMQ. */
    NODE_NEEDED,
    /** A node that the plan powers off earlier is not down. */
    EARLIER_NODE_UP,
    /** A client that the plan did not name uses the storage, or the clients could not be listed. */
    NEW_CLIENTS,
    /** libvirt would start a second copy of a guest when a node boots. */
    SECOND_COPY_AT_BOOT,
    /** The power of a node could not be cut. */
    POWER_NOT_CUT,
    /** RabbitMQ could not be forced to boot. */
    BOOT_NOT_FORCED;

    @Override
    public String prefix() {
        return "openvstorage";
    }
}
