package io.quiesce.stacks.vxvm.steps.state;

import io.quiesce.core.facts.OpenChange;
import io.quiesce.core.facts.Remedy;
import io.quiesce.stacks.vxvm.Vxvm;

/** The open changes that a leave makes on a node. A rejoin puts each of them back. */
public enum ChangeKind {
    GROUP("vxvm-group"),
    APPLICATION(OpenChange.APPLICATION),
    PRIMARY("vxvm-primary"),
    MOUNT("vxvm-mount"),
    /** The node is out of the cluster. This open change has an empty name. */
    MEMBERSHIP("vxvm-membership"),
    /**
     * The mirrors on the disks that the node exports are detached. One open change with an empty name covers them all.
     */
    MIRRORS("vxvm-mirrors");

    private final String id;

    ChangeKind(String id) {
        this.id = id;
    }

    String id() {
        return id;
    }

    OpenChange toOpenChange(String node, String name, String phrase) {
        return OpenChange.of(node, id, name, phrase).repairedBy(new Remedy(Vxvm.REJOIN, node));
    }
}
