package io.quiesce.steps.lifecycle;

import io.quiesce.cli.inventory.BuiltInStacks;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import io.quiesce.inventory.Stack;
import io.quiesce.openvstorage.node.OpenVStorage;
import io.quiesce.openvstorage.steps.OpenVStorageSupport;
import io.quiesce.steps.support.StackSupport;
import io.quiesce.steps.support.StartSetting;
import io.quiesce.vxvm.Vxvm;
import io.quiesce.vxvm.steps.VxvmSupport;
import java.util.List;
import java.util.Map;

/** The runbooks of the stacks that come with Quiesce, without Spring. */
public final class OurRunbooks {

    private OurRunbooks() {}

    /** Returns the runbooks for an inventory with these clusters, which may be of other stacks. */
    public static KnownRunbooks with(Cluster... clusters) {
        return new KnownRunbooks(BuiltInStacks.supports(),
                new Inventory(List.of(clusters)));
    }
}
