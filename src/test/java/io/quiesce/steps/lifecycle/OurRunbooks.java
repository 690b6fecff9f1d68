package io.quiesce.steps.lifecycle;

import io.quiesce.app.cli.inventory.BuiltInStacks;
import io.quiesce.inventory.Cluster;
import io.quiesce.inventory.Inventory;
import java.util.List;

/** The runbooks of the stacks that come with Quiesce, without Spring. */
public final class OurRunbooks {

    private OurRunbooks() {}

    /** Returns the runbooks for an inventory with these clusters, which may be of other stacks. */
    public static KnownRunbooks with(Cluster... clusters) {
        return new KnownRunbooks(BuiltInStacks.declared(), new Inventory(List.of(clusters)));
    }
}
