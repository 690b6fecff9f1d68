package io.quiesce.stacks.vxvm.plan;

import io.quiesce.stacks.vxvm.vcs.GroupRequest;
import io.quiesce.stacks.vxvm.volumes.ClusterMount;

/** One step in unmounting or mounting the file systems of a node. */
public sealed interface MountStep {

    /** Orders the steps of several nodes; see {@link Turns}. */
    int turn();

    /** A request to VCS for a group with mounts, or for one that waits for such a group. */
    record ByVcs(GroupRequest request) implements MountStep {
        @Override
        public int turn() {
            return request.turn();
        }
    }

    /** A mount that the run itself removes or restores. */
    record Direct(ClusterMount mount) implements MountStep {
        @Override
        public int turn() {
            return Integer.MAX_VALUE;
        }
    }
}
