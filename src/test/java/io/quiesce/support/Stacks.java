package io.quiesce.support;

import io.quiesce.inventory.Stack;
import io.quiesce.stacks.openvstorage.node.OpenVStorage;
import io.quiesce.stacks.vxvm.Vxvm;
import java.util.List;

/** The stacks that come with Quiesce, for tests without Spring. */
public final class Stacks {

    public static final List<Stack> KNOWN = List.of(OpenVStorage.STACK, Vxvm.STACK);

    private Stacks() {}
}
