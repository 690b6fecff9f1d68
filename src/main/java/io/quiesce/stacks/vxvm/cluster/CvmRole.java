package io.quiesce.stacks.vxvm.cluster;

/** A node's role in CVM. Newer versions call master and slave primary and secondary. */
public enum CvmRole {
    MASTER,
    SLAVE,
    /** The node is in the cluster, but has no role yet. */
    NOT_SET,
    /** The cluster is not active on this node. */
    OUT
}
