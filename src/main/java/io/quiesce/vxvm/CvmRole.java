package io.quiesce.vxvm;

/** Master and slave, or primary and secondary in newer versions. */
public enum CvmRole {
    MASTER,
    SLAVE,
    /** The node is in the cluster, but has no role yet. */
    NOT_SET,
    /** The cluster is not active on this node. */
    OUT
}
